// Checks that each planted bug is detected by its recorded seed.
using System.Collections.Concurrent;

namespace DynamoKv.Tests.Mutants;

public sealed class MutantTests
{
    private const ulong MaxSeed = 200;

    private static readonly ParallelOptions ParallelismLimit = new() { MaxDegreeOfParallelism = 2 };
    private static readonly Lazy<MutantCompiler> Compiler = new(() => new MutantCompiler(MutantList.All));

    [Fact]
    public void Each_seed_fails_with_its_mutant_and_passes_without_it()
    {
        var engine = Compiler.Value;
        var problems = new ConcurrentBag<string>();
        Parallel.ForEach(MutantList.All, ParallelismLimit, mutant =>
        {
            if (CheckMutantIsDetected(mutant) is { } problem)
            {
                problems.Add(problem);
            }
            else if (engine.RunSeed(mutant.Seed, mutant.SwarmOptions) is { } report)
            {
                problems.Add($"Without any mutant: {report}");
            }
        });

        Assert.True(problems.IsEmpty, string.Join("\n", problems.Order(StringComparer.Ordinal)));
    }

    [Fact]
    public void Mutants_have_unique_descriptions_and_seeds_in_range()
    {
        Assert.True(MutantList.All.Length >= 15, "Fewer than fifteen mutants.");
        Assert.Equal(MutantList.All.Length, MutantList.All.Select(mutant => mutant.Description).Distinct().Count());
        Assert.All(MutantList.All, mutant => Assert.InRange(mutant.Seed, 1UL, MaxSeed));
    }

    [Fact]
    public void Reports_a_mutant_whose_original_text_no_longer_exists()
    {
        var staleMutant = new Mutant("Text that never was", "Core/Quorums/QuorumCounter.cs", "never was", "", 1);
        var thrown = Assert.Throws<InvalidOperationException>(() => new MutantCompiler([staleMutant]));
        Assert.Contains("occurs 0 times", thrown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_mutant_that_changes_more_than_one_method_body()
    {
        var wide = new Mutant(
            "Two methods at once", "Core/Node/Buffering/WriteBuffer.cs", "public void Remove(Key key) =>",
            "public void Twice() { } public void Remove(Key key) =>", 1);
        var thrown = Assert.Throws<InvalidOperationException>(() => new MutantCompiler([wide]));
        Assert.Contains("more than the body of one method", thrown.Message, StringComparison.Ordinal);
    }

    private static string? CheckMutantIsDetected(Mutant mutant)
    {
        var engine = Compiler.Value;
        if (engine.RunSeed(mutant.Seed, mutant) is not null)
        {
            return null;
        }

        for (var seed = 1UL; seed <= MaxSeed; seed++)
        {
            if (engine.RunSeed(seed, mutant) is { } report)
            {
                return $"'{mutant.Description}' is not found by seed {mutant.Seed}, but by seed {seed}: {report.Split('\n').ElementAtOrDefault(1)}";
            }
        }

        return $"'{mutant.Description}' is not detected by any seed from 1 to {MaxSeed}: the swarm or its checkers are too weak.";
    }
}

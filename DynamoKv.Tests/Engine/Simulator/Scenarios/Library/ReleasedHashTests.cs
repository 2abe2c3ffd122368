using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Library;

/// <summary>
/// Detects changes of the simulator's behavior, which would alter grades, links and saved runs. A reworded message also
/// changes a hash, so compare the logs without their text before you replace one.
/// </summary>
public sealed class ReleasedHashTests
{
    private const string RandomRunPrefix = "random-run-";

    /// <summary>The expected log hashes, one per sweep cell, keyed by scenario or random run name.</summary>
    private static readonly Dictionary<string, string[]> PinnedHashes = File
        .ReadLines(Repository.GetPath("DynamoKv.Tests/Engine/Simulator/Scenarios/Library/released-hashes.txt"))
        .Select(line => line.Split(' '))
        .ToDictionary(fields => fields[0], fields => fields[1..]);

    public static TheoryData<string> Scenarios => ScenarioLibraryFixture.ScenarioNames.SlowExcept("figure-three");

    public static TheoryData<string> RandomRuns => [.. PinnedHashes.Keys.Where(name => name.StartsWith(RandomRunPrefix, StringComparison.Ordinal))];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Library_scenario_matches_its_pinned_log_hash(string name) =>
        AssertPinned(name, [.. SweepCells.Of(ScenarioLibraryFixture.LoadScenario(name)).Select(cell => ScenarioRunner.RunToEnd(cell.File, cell.File.Seed).Hash)]);

    /// <summary>Random runs cover faults and rejections that no library scenario triggers.</summary>
    [Slow]
    [Theory]
    [MemberData(nameof(RandomRuns))]
    public void Random_run_matches_its_pinned_log_hash(string name)
    {
        var seed = ulong.Parse(name[RandomRunPrefix.Length..], CultureInfo.InvariantCulture);
        using var run = new SimulationRun(SwarmScenario.Create(seed), new MemoryStoreFactory());
        run.RunUntil(SwarmScenario.End);
        AssertPinned(name, [run.LogHash()]);
    }

    private static void AssertPinned(string name, string[] hashes) => Assert.True(
        PinnedHashes.GetValueOrDefault(name, []).SequenceEqual(hashes),
        $"released-hashes.txt does not have this line. Add it only for a new scenario, a reworded message or a correctness fix:\n{name} {string.Join(' ', hashes)}");
}

using DynamoKv.Benchmarks.Exercises;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the checks of the coding exercises. The "exercises" benchmark does the same with more runs.</summary>
public sealed class ExerciseCheckTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-replays-").FullName;

    public static TheoryData<string> References => [.. ExerciseCatalog.References.Select(solution => $"{solution}")];

    public static TheoryData<string> Wrong => [.. ExerciseCatalog.Wrong.Select(solution => $"{solution}")];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(References))]
    public Task Reference_solution_passes(string name) =>
        ExerciseCatalog.References.Single(solution => $"{solution}" == name).HuntAsync(CreateOptions(runs: 24));

    [Theory]
    [MemberData(nameof(Wrong))]
    public async Task Wrong_solution_is_caught(string name)
    {
        var solution = ExerciseCatalog.Wrong.Single(wrong => $"{wrong}" == name);

        // A test of the lock that finds nothing uses every run twice, so it gets fewer.
        var rejection = await solution.FindRejectionAsync(CreateOptions(runs: solution.Exercise == 6 ? 50 : 1000));

        Assert.NotNull(rejection);
        Assert.True(
            rejection.Reason is RequirementException or DynamoKvException,
            $"The solution failed by accident: {rejection.Reason}");
    }

    [Theory]
    [InlineData("1: KeepsASharedSet", "SharedSet")]
    [InlineData("2: KeepsASharedSet", "SharedSet")]
    [InlineData("3: CountsInAHelper", "SharedCounter")]
    public async Task A_mergeable_type_is_rejected_by_name(string name, string type)
    {
        var solution = ExerciseCatalog.Wrong.Single(wrong => $"{wrong}" == name);

        var error = await Assert.ThrowsAsync<RequirementException>(() => solution.HuntAsync(CreateOptions(runs: 1)));

        Assert.Contains($"uses {type}", error.Message, StringComparison.Ordinal);
    }

    private SimulateOptions CreateOptions(int runs) =>
        new() { Runs = runs, OutputFolder = _folder, CancellationToken = TestContext.Current.CancellationToken };
}

using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Hunting;

/// <summary>Hunts for violations of docs/reference/guarantees.md with the protocol of real nodes.</summary>
public sealed class GuaranteeHuntTests
{
    private const int DefaultRuns = 100;

    private static readonly string Folder = Repository.GetPath("DynamoKv.Tests/Engine/Simulator/Hunting/Guarantees");

    public static TheoryData<string> Guarantees =>
        [.. Directory.GetFiles(Folder, "*.yaml").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [Slow]
    [Theory]
    [MemberData(nameof(Guarantees))]
    public async Task No_hunt_violates_a_guarantee(string name)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var file = ScenarioReader.Require(await File.ReadAllTextAsync(Path.Combine(Folder, name), cancellation));
        var runs = Environment.GetEnvironmentVariable("DYNAMOKV_RUNS") is { } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : DefaultRuns;
        var options = new HuntOptions { Runs = runs, Parallelism = 2, TriesRemedies = false };

        var result = await ScenarioHunt.RunAsync(file, options, null, cancellation);

        if (result.Minimal is { } failure)
        {
            Assert.Fail($"{FailureStory.Format(FailureStory.Tell(failure))}\n\n{ScenarioWriter.Write(failure.Scenario)}");
        }

        // A clean result counts only if the faults occurred, writes conflicted, and the assertions had verdicts.
        Assert.Empty(result.Warnings);
        Assert.Equal(file.Hunt!.Faults.Order(), result.Coverage.Faults.Keys);
        Assert.NotEqual(0, result.Coverage.Reach.SiblingReads);
        Assert.All(result.Coverage.Assertions, assertion => Assert.InRange(assertion.UnknownRuns, 0, runs / 10));
    }
}

using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Hunting;

/// <summary>Creates the failures that the shrinker and story tests start from.</summary>
internal static class ShrinkFixtures
{
    public static ScenarioFile ReadLibrary(string name) =>
        ScenarioReader.Require(File.ReadAllText(Repository.GetPath($"scenarios/{name}.yaml")));

    public static ScenarioFile Parse(string yaml) => ScenarioReader.Require($"dynamokv: 1\nname: test\n{yaml}");

    /// <summary>Returns the scenario's first violation with its own seed or a later one.</summary>
    public static HuntFailure Fail(ScenarioFile file) =>
        (from offset in Enumerable.Range(0, 30)
         let seeded = file with { Seed = file.Seed + (ulong)offset }
         from verdict in ScenarioRunner.RunToEnd(seeded, seeded.Seed).Verdicts
         where verdict.Outcome == VerdictOutcome.Fail
         select new HuntFailure(seeded, verdict)).First();

    public static Task<ShrinkResult> ShrinkAsync(ScenarioFile file, HuntOptions? options = null) =>
        ScenarioShrinker.ShrinkAsync(Fail(file), options ?? new(), null, TestContext.Current.CancellationToken);
}

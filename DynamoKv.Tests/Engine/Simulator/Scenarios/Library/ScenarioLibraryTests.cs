// Tests that every scenario in the library produces its expected result.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Tests.Scenarios.Library;

[Slow]
public sealed class ScenarioLibraryTests(ScenarioLibraryFixture library) : IClassFixture<ScenarioLibraryFixture>
{
    public static TheoryData<string> ScenarioNames { get; } = [.. ScenarioLibraryFixture.ScenarioNames];

    [Theory]
    [MemberData(nameof(ScenarioNames))]
    public void Library_scenario_produces_its_expected_verdicts(string name)
    {
        var runs = library.GetRuns(name);

        Assert.NotEmpty(runs);
        Assert.All(runs, run => Assert.True(run.Outcome.IsAsExpected, $"seed {run.Outcome.Seed}: {run.Outcome.StopReason}\n{string.Join('\n', run.Outcome.Verdicts)}"));
        Assert.All(runs, run => Assert.Empty(run.IncompleteCounterexamples));
        Assert.All(runs.SelectMany(run => run.Outcome.Verdicts), verdict => Assert.Matches(@"^\S.*\.$", verdict.Sentence));
    }

    [Theory]
    [MemberData(nameof(ScenarioNames))]
    public void Library_scenario_has_a_summary_and_an_expected_result(string name)
    {
        var file = ScenarioLibraryFixture.LoadScenario(name);

        Assert.Equal(name, file.Name);
        Assert.InRange(file.Summary.Length, 40, 200);
        Assert.EndsWith(".", file.Summary, StringComparison.Ordinal);
        Assert.Contains(file.Assertions, assertion => assertion.Expect != Expected.Any);
    }

    [Fact]
    public void Scenario_library_uses_every_assertion_type()
    {
        var used =
                ScenarioLibraryFixture.ScenarioNames.SelectMany(
                    name => ScenarioLibraryFixture.LoadScenario(name).Assertions)
            .Select(assertion => assertion.GetType())
            .ToHashSet();

        Assert.Empty(typeof(Assertion).GetNestedTypes().Except(used).Select(type => type.Name));
        Assert.True(ScenarioLibraryFixture.ScenarioNames.Length >= 30, $"{ScenarioLibraryFixture.ScenarioNames.Length} scenarios.");
    }

    [Fact]
    public void Failed_verdicts_reference_the_relevant_log_entries()
    {
        var failed = ScenarioLibraryFixture.ScenarioNames.SelectMany(name => library.GetRuns(name))
            .SelectMany(run => run.Outcome.Verdicts)
            .Where(verdict => verdict.Outcome == VerdictOutcome.Fail)
            .ToArray();

        Assert.True(failed.Length > 20, $"{failed.Length} verdicts fail.");
        Assert.All(failed, verdict => Assert.True(verdict.Lines.Length > 0 || verdict.Sentence.Contains("no node was up", StringComparison.Ordinal), verdict.ToString()));
    }
}

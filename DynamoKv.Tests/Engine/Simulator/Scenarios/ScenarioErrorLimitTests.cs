using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Tests that extreme mistakes in a file are reported as errors rather than thrown.</summary>
public sealed class ScenarioErrorLimitTests
{
    [Fact]
    public void Reports_only_the_first_errors_of_a_file_with_many_invalid_actions()
    {
        var actions = string.Concat(Enumerable.Repeat("  - { at: 1s, crash: {} }\n", 60));

        var problems = ScenarioReader.Read($"dynamokv: 1\nname: a\nby_hand:\n{actions}").Problems;

        Assert.Equal(ScenarioParseContext.MaxProblems, problems.Length);
    }

    [Fact]
    public void Rejects_a_duration_that_overflows()
    {
        var problems = ScenarioReader.Read($"dynamokv: 1\nname: a\nuntil: {decimal.MaxValue}d\n").Problems;

        Assert.Equal("until", Assert.Single(problems).Path);
    }
}

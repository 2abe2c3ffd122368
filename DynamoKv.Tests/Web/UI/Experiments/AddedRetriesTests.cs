using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests which retry policy the experiment form chooses.</summary>
public sealed class AddedRetriesTests
{
    private const string Max = "workload.retry.max";

    [Theory]
    [InlineData("", true)]
    [InlineData(", retry: { max: 0, timeout: 1s }", true)]
    [InlineData(", retry: { max: 0, policy: timeouts }", false)]
    [InlineData(", retry: { max: 2, policy: timeouts }", false)]
    public void Retries_follow_the_client_library_unless_the_file_has_another_policy(string retry, bool follows)
    {
        var (byHand, compared) = (Open(retry), Open(retry));

        Assert.Null(byHand.Set(ExperimentSettings.Find(byHand.File, Max), "3"));
        Assert.Null(compared.Compare(0, ExperimentSettings.Find(compared.File, Max)));

        var expected = byHand.File.Workload!.Retry!;
        Assert.Equal((3, follows), (expected.Max, expected.FollowsDotNetClient));
        var cells = SweepCells.Of(ScenarioReader.Require(compared.Source.Text));
        Assert.Equal(expected, cells.Select(cell => cell.File.Workload!.Retry).Last());
    }

    [Fact]
    public void Ending_the_comparison_removes_the_timeout_that_it_added()
    {
        var draft = Open("");
        Assert.Null(draft.Compare(0, ExperimentSettings.Find(draft.File, Max)));

        Assert.Null(draft.StopComparing(0));

        Assert.Null(draft.File.Workload!.Retry);
    }

    [Fact]
    public void A_budget_that_replaces_the_compared_retries_has_a_retry_to_limit()
    {
        var draft = Open("");
        Assert.Null(draft.Compare(0, ExperimentSettings.Find(draft.File, Max)));

        Assert.Null(draft.Compare(0, ExperimentSettings.Find(draft.File, "workload.retry.budget")));

        Assert.True(draft.File.Workload!.Retry is { Max: 5, Policy: RetryPolicyKind.DotNetClient });
    }

    [Fact]
    public void The_policy_and_the_number_of_instances_can_be_compared()
    {
        var draft = Open("");

        Assert.Null(draft.Compare(0, ExperimentSettings.RetryPolicy));
        Assert.Null(draft.Compare(1, ExperimentSettings.ClientInstances));

        var retries = SweepCells.Of(ScenarioReader.Require(draft.Source.Text)).Select(cell => cell.File.Workload!.Retry!);
        Assert.Equal(
            [(true, 1), (true, 5), (true, 20), (false, 1), (false, 5), (false, 20)],
            retries.Select(retry => (retry.FollowsDotNetClient, retry.Instances)));
    }

    [Theory]
    [InlineData("dotnet_client", "timeouts")]
    [InlineData("timeouts", "dotnet_client")]
    public void The_policy_can_be_changed(string before, string after)
    {
        var draft = Open($", retry: {{ policy: {before} }}");
        Assert.Equal(before, draft.Get(ExperimentSettings.RetryPolicy));

        Assert.Null(draft.Set(ExperimentSettings.RetryPolicy, after));

        Assert.Equal(after, draft.Get(ExperimentSettings.RetryPolicy));
    }

    private static ExperimentDraft Open(string retry) =>
        new(new ScenarioDraft($"dynamokv: 2\nname: retries\nworkload: {{ clients: 2{retry} }}\n"), () => { });
}

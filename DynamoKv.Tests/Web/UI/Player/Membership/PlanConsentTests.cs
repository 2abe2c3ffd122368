using Bunit;
using DynamoKv.Web.UI.Cluster;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Player.Membership;

/// <summary>Tests that the commit button gives up only the data that the page has warned about.</summary>
public sealed class PlanConsentTests : ComponentTestBase
{
    private static readonly NodeId A = new("A"), E = new("E");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_silent_member_is_given_up_only_if_the_page_said_so(bool isSilentAtReview)
    {
        var cluster = new SimulatedCluster(
            Harness.Runs, 5, isSloppy: true, part => part with { Profile = ProtocolProfile.Production });
        cluster.Advance(3);
        cluster.Apply(new CommandAction(A, new NodeCommand.StageLeave(default, E)));
        cluster.Crash("E");
        cluster.Advance(isSilentAtReview ? 12 : 0);
        BunitContext.Services.GetRequiredService<NavigationManager>()
            .NavigateTo($"cluster/membership?run={cluster.Session.Name}");
        var page = BunitContext.Render<ClusterPage>();
        var displayed = page.Find(".plan").TextContent;

        var commit = page.InvokeAsync(() =>
        {
            cluster.Advance(12); // The page cannot render before the click arrives.
            return page.Find(".plan-buttons button:first-child").ClickAsync(new());
        });
        await Eventually.AssertAsync(
            () =>
            {
                cluster.Advance(0.05);
                return Task.FromResult(commit.IsCompleted);
            },
            "the node answers");
        await commit;
        cluster.Advance(30);

        Assert.Equal(isSilentAtReview, displayed.Contains("Removing E gives up", StringComparison.Ordinal));
        Assert.Null(cluster.Session.GetNodeStatus(A)!.Membership.Plan);
        Assert.Equal(isSilentAtReview, !cluster.Session.Ring.HasMember(E));
        Assert.Contains(
            $"plan: commit, give_up: [{(isSilentAtReview ? "E" : "")}]",
            string.Join('\n', cluster.Session.Controls!.ScenarioLines), StringComparison.Ordinal);
    }
}

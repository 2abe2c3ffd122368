using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>Phrases that the cards of the Repairs tab share.</summary>
internal static class RepairWording
{
    public static string FormatAge(TimeSpan age) => TextTemplate.Format(DashboardText.Ago, DurationText.Coarse(age));

    public static string DescribeUnavailable(DashboardNode node) =>
        TextTemplate.Format(RepairText.NodeUnavailable, node.View.Id, node.Health.Words);
}

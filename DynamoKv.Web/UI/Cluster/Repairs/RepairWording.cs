using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>Phrases that the cards of the Repairs tab share.</summary>
internal static class RepairWording
{
    public static string CountKeys(long count) =>
        count == 1 ? RepairText.OneKey : TextTemplate.Format(RepairText.ManyKeys, count);

    public static string FormatAge(TimeSpan age) => TextTemplate.Format(DashboardText.Ago, DurationText.Coarse(age));

    public static string DescribeUnavailable(DashboardNode node) =>
        TextTemplate.Format(RepairText.NodeUnavailable, node.View.Id, node.Health.Words);
}

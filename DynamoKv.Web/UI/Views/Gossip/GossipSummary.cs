namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>Describes a <see cref="GossipGrid"/> in words. Only nodes whose view is available are counted.</summary>
internal static class GossipSummary
{
    /// <summary>Describes the most alarming state, for the node that the most peers see in that state.</summary>
    public static string Describe(GossipGrid grid)
    {
        if (grid.UnawareOfRemoval is { } unaware)
        {
            return TextTemplate.Format(GossipText.UnawareOfRemoval, unaware);
        }

        var worst = grid.Rows.SelectMany(row => row.Cells).DefaultIfEmpty().Max();
        return worst switch
        {
            GossipState.Self => grid.Rows.Length == 1 ? GossipText.NoPeers : GossipText.NoViews,
            GossipState.Up => DescribeAgreement(grid),
            GossipState.Removed => DescribeColumn(grid, worst, GossipText.OneRemoved, GossipText.ManyRemoved),
            GossipState.Unknown => DescribeColumn(grid, worst, GossipText.OneUnknown, GossipText.ManyUnknown),
            GossipState.Leaving => DescribeColumn(grid, worst, GossipText.OneLeaving, GossipText.ManyLeaving),
            GossipState.Joining => DescribeColumn(grid, worst, GossipText.OneJoining, GossipText.ManyJoining),
            GossipState.Suspected => DescribeColumn(grid, worst, GossipText.OneSuspected, GossipText.ManySuspected),
            _ => DescribeColumn(grid, worst, GossipText.OneDown, GossipText.ManyDown),
        };
    }

    /// <summary>Describes one node's view, such as "A sees C as down; B, D as up."</summary>
    public static string DescribeRow(GossipGrid grid, GossipRow row)
    {
        var groups = GroupPeers(grid, row).OrderByDescending(peers => peers.Key).Select(peers => TextTemplate.Format(
            GossipText.PeersInState, TextTemplate.FormatList(peers), GossipLook.For(peers.Key).Name)).ToArray();
        return groups.Length > 0
            ? TextTemplate.Format(GossipText.Row, row.Node, string.Join("; ", groups))
            : $"{row.Node}: {row.MissingReason ?? GossipText.NoPeers}";
    }

    public static ILookup<GossipState, NodeId> GroupPeers(GossipGrid grid, GossipRow row) => row.Cells.Index()
        .Where(cell => cell.Item != GossipState.Self).ToLookup(cell => cell.Item, cell => grid.Rows[cell.Index].Node);

    private static string DescribeAgreement(GossipGrid grid) =>
        grid.Rows.FirstOrDefault(row => !row.HasView) is { } absent
            ? TextTemplate.Format(GossipText.NotNoticed, absent.Node)
            : grid.HasGossip ? GossipText.AllUp : GossipText.GossipOff;

    private static string DescribeColumn(GossipGrid grid, GossipState state, string singular, string plural)
    {
        var (column, count) = Enumerable.Range(0, grid.Rows.Length)
            .Select(index => (Column: index, Count: grid.GetColumn(index).Count(cell => cell == state)))
            .MaxBy(candidate => candidate.Count);
        var observers = FormatShare(count, grid.GetColumn(column).Count());
        var sentence = TextTemplate.Format(count == 1 ? singular : plural, observers, grid.Rows[column].Node);
        return char.ToUpperInvariant(sentence[0]) + sentence[1..];
    }

    private static string FormatShare(int count, int total)
    {
        var words = GossipText.NumberWords.Split(' ');
        return total == 1 ? GossipText.OneNode
            : total > words.Length ? TextTemplate.Format(GossipText.Share, count, total)
            : TextTemplate.Format(GossipText.Share, words[count - 1], words[total - 1]);
    }
}

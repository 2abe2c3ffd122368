namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>Describes a <see cref="GossipGrid"/> in words. Only nodes whose view is available are counted.</summary>
internal static class GossipSummary
{
    private const int MaxNamedNodes = 5;

    /// <summary>Describes the nodes in the most alarming state, and then any others that may have failed.</summary>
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
            GossipState.Up => DescribeUnnoticed(grid) ?? (grid.HasGossip ? GossipText.AllUp : GossipText.GossipOff),
            GossipState.Removed => DescribeColumns(grid, worst, GossipText.OneRemoved, GossipText.ManyRemoved),
            GossipState.Unknown => DescribeColumns(grid, worst, GossipText.OneUnknown, GossipText.ManyUnknown),
            GossipState.Leaving => DescribeColumns(grid, worst, GossipText.OneLeaving, GossipText.ManyLeaving),
            GossipState.Joining => DescribeColumns(grid, worst, GossipText.OneJoining, GossipText.ManyJoining),
            _ => JoinSentences(
                DescribeColumns(grid, GossipState.Down, GossipText.OneDown, GossipText.ManyDown),
                DescribeColumns(grid, GossipState.Suspected, GossipText.OneSuspected, GossipText.ManySuspected),
                DescribeUnnoticed(grid)),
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

    private static string? DescribeUnnoticed(GossipGrid grid)
    {
        var absent = grid.Rows.Where((row, column) => !row.HasView && GetWorstState(grid, column) == GossipState.Up);
        return absent.Select(row => row.Node).ToArray() is [_, ..] nodes
            ? TextTemplate.Format(GossipText.NotNoticed, FormatNodes(nodes))
            : null;
    }

    /// <summary>Describes the nodes whose worst state is the given one, starting with the widest agreement.</summary>
    private static string DescribeColumns(GossipGrid grid, GossipState state, string singular, string plural)
    {
        var groups =
            from column in Enumerable.Range(0, grid.Rows.Length)
            where GetWorstState(grid, column) == state
            let cells = grid.GetColumn(column).ToArray()
            group grid.Rows[column].Node by (Count: cells.Count(cell => cell == state), Total: cells.Length) into nodes
            orderby nodes.Key.Count descending
            select TextTemplate.Format(
                nodes.Key.Count == 1 ? singular : plural, FormatShare(nodes.Key.Count, nodes.Key.Total),
                FormatNodes([.. nodes]));
        return JoinSentences(groups.Select(sentence => char.ToUpperInvariant(sentence[0]) + sentence[1..]));
    }

    private static GossipState GetWorstState(GossipGrid grid, int column) =>
        grid.GetColumn(column).DefaultIfEmpty().Max();

    private static string JoinSentences(params IEnumerable<string?> sentences) =>
        string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence)));

    private static string FormatNodes(NodeId[] nodes) => nodes.Length switch
    {
        1 => nodes[0].Value,
        <= MaxNamedNodes => TextTemplate.Format(GossipText.AndLast, TextTemplate.FormatList(nodes[..^1]), nodes[^1]),
        _ => TextTemplate.Format(
            GossipText.AndOthers, TextTemplate.FormatList(nodes[..(MaxNamedNodes - 1)]),
            nodes.Length - MaxNamedNodes + 1),
    };

    private static string FormatShare(int count, int total)
    {
        var words = GossipText.NumberWords.Split(' ');
        return total == 1 ? GossipText.OneNode
            : total > words.Length ? TextTemplate.Format(GossipText.Share, count, total)
            : TextTemplate.Format(GossipText.Share, words[count - 1], words[total - 1]);
    }
}

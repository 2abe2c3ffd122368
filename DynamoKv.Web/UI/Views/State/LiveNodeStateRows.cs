using DynamoKv.Engine.Node.Exchanges;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>
/// Supplements the State view with a live node's self-reported status. A live cluster's event log starts only when a
/// viewer connects, so it lacks earlier peer status changes and Merkle tree builds.
/// </summary>
public static class LiveNodeStateRows
{
    /// <summary>Replaces each log-derived row for which the node's snapshot has a value.</summary>
    public static IReadOnlyList<NodeStateRow> Overlay(IEnumerable<NodeStateRow> rows, NodeSnapshot snapshot, Instant now)
    {
        var reported = BuildRows(snapshot, now).ToDictionary(line => (line.Group, line.Name));
        return [.. rows.Select(line => reported.GetValueOrDefault((line.Group, line.Name), line))];
    }

    private static IEnumerable<NodeStateRow> BuildRows(NodeSnapshot snapshot, Instant now)
    {
        foreach (var member in snapshot.Membership.Members.Where(member => member.Record.Id != snapshot.Self))
        {
            yield return new NodeStateRow(StateText.GroupPeers, member.Record.Id.Value, NodeConfigurationRows.FormatPeer(member, now));
        }

        yield return new NodeStateRow(StateText.GroupDisk, StateText.Tombstones, TextTemplate.Format("{0}", snapshot.Store.Tombstones));
        yield return new NodeStateRow(StateText.GroupDisk, StateText.Buffered, TextTemplate.Format("{0}", snapshot.BufferedRows));
        if (snapshot.AntiEntropy is { } repair)
        {
            yield return new NodeStateRow(StateText.GroupRepair, StateText.Trees, repair.IsReady ? StateText.TreesReady : StateText.TreesBuilding);
            yield return new NodeStateRow(StateText.GroupRepair, StateText.Comparing, repair.ExchangingWith?.Value ?? StateText.NoNodes);
        }

        yield return new NodeStateRow(StateText.GroupRepair, StateText.Paused, FormatPausedTasks(snapshot.AntiEntropy, snapshot.Transfers.IsPaused));
    }

    private static string FormatPausedTasks(AntiEntropySnapshot? repair, bool areTransfersPaused) => (repair?.IsPaused == true, areTransfersPaused) switch
    {
        (true, true) => TextTemplate.FormatList([StateText.AntiEntropy, StateText.Transfers]),
        (true, false) => StateText.AntiEntropy,
        (false, true) => StateText.Transfers,
        _ => StateText.NoItems,
    };
}

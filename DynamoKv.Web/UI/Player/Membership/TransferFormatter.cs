using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Collects and formats key range transfers for display.</summary>
internal static class TransferFormatter
{
    /// <summary>Returns the distinct transfers, preferring the state reported by the receiving node.</summary>
    public static IReadOnlyList<TransferView> GetDistinctTransfers(IEnumerable<NodeSnapshot> nodeSnapshots) =>
    [
        .. nodeSnapshots.SelectMany(nodeSnapshot => nodeSnapshot.Transfers.Transfers.Select(transfer => (nodeSnapshot.Self, Transfer: transfer)))
            .GroupBy(seen => (seen.Transfer.Source, seen.Transfer.InsteadOf, seen.Transfer.Target))
            .Select(seen => seen.OrderByDescending(one => one.Self == one.Transfer.Target).First().Transfer)
            .OrderBy(transfer => transfer.Source).ThenBy(transfer => transfer.Target),
    ];

    /// <summary>Returns a transfer's progress from 0 to 1.</summary>
    public static double GetProgress(TransferView transfer) => transfer switch
    {
        { State: TransferState.Done } => 1,
        { KeysTotal: > 0 and var total } => Math.Min(1, (double)transfer.KeysDone / total),
        _ => 0,
    };

    /// <summary>Formats a transfer's status, such as "running: 12 of 40 keys, 8 keys/s".</summary>
    public static string Format(TransferView transfer)
    {
        var total = transfer.KeysTotal is { } keys ? TextTemplate.Format("{0}", keys) : "?";
        return TextTemplate.Format(MembershipText.TransferProgress, FormatState(transfer.State), transfer.KeysDone, total, transfer.KeysPerSecond);
    }

    private static string FormatState(TransferState state) => state switch
    {
        TransferState.Offered => MembershipText.TransferOffered,
        TransferState.Running => MembershipText.TransferRunning,
        TransferState.Waiting => MembershipText.TransferWaiting,
        TransferState.Paused => MembershipText.TransferPaused,
        _ => MembershipText.TransferDone,
    };
}

using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>Builds State view rows for the cluster configuration and for a node's self-reported status.</summary>
public static class NodeConfigurationRows
{
    public static IEnumerable<NodeStateRow> Build(NodeOptions options)
    {
        yield return CreateRow(StateText.Quorum, TextTemplate.Format("{0}, {1}, {2}", options.Quorum.N, options.Quorum.R, options.Quorum.W));
        yield return CreateRow(StateText.Mode, LogEventFormatter.FormatEnum(options.VersionMode));
        yield return CreateRow(StateText.Coordinator, LogEventFormatter.FormatEnum(options.Coordinator));
        yield return CreateRow(StateText.ReadRepair, LogEventFormatter.FormatEnum(options.ReadRepair));
        yield return CreateRow(StateText.RequestTimeout, DurationText.Exact(options.RequestTimeout));
        yield return CreateRow(StateText.SuspicionPeriod, DurationText.Exact(options.SuspicionPeriod));
        yield return CreateRow(StateText.Handoff, FormatHandoff(options.Handoff));
        yield return CreateRow(
            StateText.GroupRepair,
            options.AntiEntropy is { } repair
                ? TextTemplate.Format(StateText.AntiEntropyOn, DurationText.Exact(repair.Every), repair.Leaves)
                : StateText.Off);
        yield return CreateRow(
            StateText.Gossip,
            options.Gossip is { } gossip
                ? TextTemplate.Format(
                    StateText.GossipOn, DurationText.Exact(gossip.Every), FormatFailureDetector(gossip))
                : StateText.Off);
    }

    /// <summary>Returns rows for a node's self-reported status, which the event log does not contain.</summary>
    public static IEnumerable<NodeStateRow> Build(NodeSnapshot snapshot, bool includePeers, Instant now)
    {
        yield return new NodeStateRow(StateText.GroupReported, StateText.Pending, TextTemplate.Format("{0}", snapshot.PendingOperations));
        yield return new NodeStateRow(StateText.GroupReported, StateText.Bytes, TextTemplate.Format("{0:N0}", snapshot.Store.Bytes));
        foreach (var member in snapshot.Membership.Members.Where(member => includePeers && member.Record.Id != snapshot.Self))
        {
            yield return new NodeStateRow(
                StateText.GroupReported, TextTemplate.Format(StateText.PeerStatus, member.Record.Id), FormatPeer(member, now));
        }
    }

    /// <summary>Formats a node's view of a peer, such as "● up, phi 0.2, heard 120 ms ago".</summary>
    public static string FormatPeer(MemberView member, Instant now)
    {
        var lastContact = member.LastHeard is { } last ? StateLabels.FormatTimeAgo(last, now) : StateText.Never;
        return TextTemplate.Format(StateText.PeerStatusValue, MemberStatusFormatter.Format(member), member.Phi, lastContact);
    }

    private static string FormatHandoff(HandoffOptions? handoff) => handoff is null ? StateText.Off : TextTemplate.Format(
        StateText.HandoffOn, handoff.IsSloppy ? StateText.Sloppy : StateText.Strict,
        DurationText.Exact(handoff.FallbackAfter), DurationText.Exact(handoff.DeliverEvery));

    private static string FormatFailureDetector(GossipOptions gossip) => gossip.DownAfter is { } timeout
        ? TextTemplate.Format(StateText.DetectorTimeout, DurationText.Exact(timeout))
        : TextTemplate.Format(StateText.Detector, gossip.PhiThreshold);

    private static NodeStateRow CreateRow(string name, string value) => new(StateText.GroupOptions, name, value);
}

using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>
/// Reports a node as ready when it is running and is a member, including while it joins or leaves. Unreachable peers do
/// not affect readiness, because taking this node out of service would leave even fewer members. A node that all its
/// peers reject is not ready, so that a rolling restart with wrong credentials stops at the first node.
/// </summary>
internal sealed class NodeReadiness(
    INodeHost host, NodeStartup startup, KnownMembers members, JoinDecision decision, Joiner joiner,
    NodeSnapshotCache samples, PeerFinder finder, IPeerHealth peers, TimeProvider time) : IReadinessCheck
{
    /// <summary>Identifies the reason of a node that will not become ready without an administrator.</summary>
    public const string FormerMemberPhrase = "is no longer a member";

    // Longer than one gossip interval and one connect timeout.
    private static readonly TimeSpan FirstContactTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    public string? NotReadyReason =>
        startup.PendingReason ?? host.Trouble ?? DescribeMissingMembership() ?? finder.PendingReason
        ?? DescribeRejection([.. peers.Links]);

    public async Task WaitUntilKnownAsync(CancellationToken cancellation)
    {
        var startedAt = time.GetTimestamp();
        while (NotReadyReason is null && peers.Links.Any() && !peers.Links.Any(link => link.IsTried)
            && time.GetElapsedTime(startedAt) < FirstContactTimeout)
        {
            await Task.Delay(PollInterval, time, cancellation);
        }
    }

    public async ValueTask<string?> GetDegradedReasonAsync(CancellationToken cancellation) =>
        await samples.GetRecentAsync(cancellation) is { } sample
        && string.Join(' ', GetWarnings(sample).OfType<string>()) is { Length: > 0 } warnings
            ? warnings
            : null;

    private string?[] GetWarnings(NodeSnapshot sample) =>
    [
        QuorumShortfall.Describe(sample, new(host.Options, ProtocolProfile.Production)),
        NodeHealthSummary.FormatRebuildWarning(sample),
        ClockWarnings.DescribeSkew(sample), CorruptRowText.Describe(sample.Self, sample.CorruptRows),
        NodeHealthSummary.FormatRecoveryWarning(sample), OverdueHintText.Describe(sample), .. peers.GetWarnings(),
    ];

    // A peer that has not been tried yet may still reject this node.
    private string? DescribeRejection(List<LinkStatus> links) =>
        links.TrueForAll(link => !link.IsTried || link.Rejection is not null)
        && links.Find(link => link.Rejection is not null) is { } rejected
            ? $"No member accepts connections from {host.Id}. {rejected.Rejection}"
            : null;

    private string? DescribeMissingMembership() => members.GetPhase(host.Id) switch
    {
        not (null or MemberPhase.Removed) when members.HasRing => null,
        _ when decision.IsJoinPending => joiner.State,
        MemberPhase.Removed => $"Node {host.Id} {FormerMemberPhrase} because it left the cluster or was removed. "
            + "To rejoin, restart it with an empty data folder and --seeds. To rejoin with its old data, which it "
            + "first checks for deleted values, run 'admin plan join' and 'admin commit' on a member.",
        _ => $"Node {host.Id} is not a member of a cluster yet. An administrator must add "
            + "it by running 'admin plan join' and 'admin commit' on an existing member.",
    };
}

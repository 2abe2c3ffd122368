using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Node.Availability;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Turns what is known about a cluster's nodes into a <see cref="RequestForecast"/>. Thread-safe.</summary>
internal sealed record AvailabilityForecaster(NodeOptions Options, ProtocolProfile Profile)
{
    private const int MaxCachedForecasts = 256;

    // A forecast visits every range of the ring, which is too slow for every frame of a page.
    private static readonly ConditionalWeakTable<HashRing, ConcurrentDictionary<ForecastInputs, RingAvailability>>
        Cache = [];

    public static AvailabilityForecaster For(IClusterState session) => new(
        session.Options,
        session is IRunInfo { Scenario.Cluster: { } cluster } run && RecordedSession.FindRecording(run) is null
            ? cluster.Features.ApplyTo(cluster.Profile)
            : ProtocolProfile.Production);

    /// <summary>Returns the newest placement of some nodes, or null if a member among them has another.</summary>
    public static Placement? FindSharedPlacement(IReadOnlyCollection<NodeSnapshot> nodes) =>
        nodes.Select(node => node.Placement).MaxBy(known => known?.Epoch) is { } newest
        && nodes.All(node => node.Placement?.Epoch == newest.Epoch || !newest.HasMember(node.Self))
            ? newest
            : null;

    /// <summary>Returns the limits of running nodes that are meant to serve requests together.</summary>
    /// <param name="nodes">Each node's own status, or null if it is unknown.</param>
    /// <param name="faults">The active faults.</param>
    /// <param name="except">The limits that the caller handles in another way.</param>
    public Dictionary<NodeId, NodeLimits> GetLimits(
        IReadOnlyDictionary<NodeId, NodeSnapshot?> nodes, IEnumerable<FaultView> faults,
        NodeLimits except = NodeLimits.None)
    {
        var limits = nodes.ToDictionary(node => node.Key, node => GetLimits(node.Value, nodes.ContainsKey) & ~except);
        foreach (var fault in faults)
        {
            foreach (var node in nodes.Keys)
            {
                limits[node] |= GetLimits(fault, node, nodes.ContainsKey) & ~except;
            }
        }

        return limits;
    }

    public RequestForecast CreateForecast(Placement placement, IReadOnlyDictionary<NodeId, NodeLimits> nodes) =>
        new(placement, Options, Profile, nodes);

    /// <inheritdoc cref="RingAvailability"/>
    public RingAvailability ForEveryKey(Placement placement, IReadOnlyDictionary<NodeId, NodeLimits> nodes)
    {
        var known = Cache.GetOrCreateValue(placement.Current);
        if (known.Count > MaxCachedForecasts)
        {
            known.Clear();
        }

        var inputs = new ForecastInputs(
            this, placement.Next, placement.Quorum, placement.NextQuorum,
            string.Join(' ', nodes.OrderBy(node => node.Key)));
        return known.GetOrAdd(inputs, _ => CreateForecast(placement, nodes).ForEveryKey());
    }

    private static NodeLimits GetLimits(FaultView fault, NodeId node, Func<NodeId, bool> isPeer) => fault.Effect switch
    {
        NodeEffect.ClockSkew => NodeLimits.None,
        { } effect when effect.Node != node => NodeLimits.None,
        NodeEffect.FullDisk => NodeLimits.FullDisk,
        _ => If(
            fault.Barriers.IsEmpty
            || fault.Barriers.Any(cut => cut.Senders.Contains(node) && cut.Receivers.Remove(node).Any(isPeer)),
            NodeLimits.Unreliable),
    };

    private NodeLimits GetLimits(NodeSnapshot? status, Func<NodeId, bool> isPeer) => status is null
        ? NodeLimits.None
        : If(status.IsDiskFull == true, NodeLimits.FullDisk)
            | If(IsAtHintLimit(status), NodeLimits.HintLimit)
            | If(status.IsRebuilding, NodeLimits.Rebuilding)
            | If(status.Audit is not null, NodeLimits.Auditing)
            | If(
                status.Membership.Present.Any(peer => peer.Status == PeerStatus.Unknown && !isPeer(peer.Record.Id)),
                NodeLimits.Unaware)
            | If(status.HostError is not null || StopSafety.GetAvoidedPeers(status).Any(isPeer), NodeLimits.Unreliable);

    private bool IsAtHintLimit(NodeSnapshot status) => Options.Handoff is { } limit && status.Handoff.Targets.Any(
        hints => new HintCapacity(limit).Refuses(hints, WriteLimits.MaxValueBytes));

    private static NodeLimits If(bool applies, NodeLimits limit) => applies ? limit : NodeLimits.None;

    private sealed record ForecastInputs(
        AvailabilityForecaster Forecaster, HashRing? Next, Quorum Quorum, Quorum NextQuorum, string Nodes);
}

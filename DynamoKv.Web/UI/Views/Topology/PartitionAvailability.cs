using DynamoKv.Engine.Node.Availability;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Words the <see cref="RequestForecast"/> for each side of a partition. It omits what is unknown.</summary>
internal sealed class PartitionAvailability(ViewContext context, ClusterSnapshot snapshot)
{
    private const int MaxSides = 3;

    private readonly AvailabilityForecaster _forecaster = AvailabilityForecaster.For(context.Session);

    /// <summary>Says whether a side can read and write a key, or returns null if neither is known.</summary>
    public SideVerdict? Judge(ImmutableArray<NodeId> side, Key key)
    {
        if (Observe(side) is not var (placement, limits, undetected))
        {
            return null;
        }

        var forecast = _forecaster.CreateForecast(placement, limits);
        var (read, write) = (forecast.Read(key, Holds).Outcome, forecast.Write(key).Outcome);

        // A request involves no other nodes if the side has all of the key's replicas.
        var replicas = placement.GroupOf(RingPosition.OfKey(key));
        var awaitsDetection = undetected.Length > 0 && (read == Outlook.Succeeds || write == Outlook.Succeeds)
            && !replicas.Primaries.Concat(replicas.Next).All(limits.ContainsKey);
        var condition = !awaitsDetection ? null
            : undetected.All(side.Contains) ? TopologyText.OnceFailureDetected
            : TopologyText.OncePartitionDetected;
        var (text, brief, ink) = (read, write) switch
        {
            (Outlook.Succeeds, Outlook.Succeeds) when awaitsDetection =>
                (TopologyText.CanReadWriteLater, TopologyText.CanReadWriteLaterBrief, "ink-warning"),
            (Outlook.Succeeds, Outlook.Succeeds) =>
                (TopologyText.CanReadWrite, TopologyText.CanReadWriteBrief, "ink-good"),
            (Outlook.Succeeds, Outlook.Fails) =>
                (TopologyText.CanOnlyRead, TopologyText.CanOnlyReadBrief, "ink-warning"),
            (Outlook.Fails, Outlook.Succeeds) =>
                (TopologyText.CanOnlyWrite, TopologyText.CanOnlyWriteBrief, "ink-warning"),
            (Outlook.Fails, Outlook.Fails) => (TopologyText.NoQuorum, TopologyText.NoQuorumBrief, "ink-bad"),
            (Outlook.Succeeds, _) => (TopologyText.CanRead, TopologyText.CanReadBrief, "ink-warning"),
            (_, Outlook.Succeeds) => (TopologyText.CanWrite, TopologyText.CanWriteBrief, "ink-warning"),
            (Outlook.Fails, _) => (TopologyText.CannotRead, TopologyText.CannotReadBrief, "ink-bad"),
            (_, Outlook.Fails) => (TopologyText.CannotWrite, TopologyText.CannotWriteBrief, "ink-bad"),
            _ => ("", "", ""),
        };
        return text.Length == 0 ? null
            : new SideVerdict(TextTemplate.Format(text, key), brief, ink) { Condition = condition };

        // The snapshot of a real cluster has only some of the rows and hints.
        bool? Holds(NodeId node) => snapshot.Nodes[node] is var view
            && (view.Rows.ContainsKey(key) || view.Buffered.ContainsKey(key)
                || view.Hints.Values.Any(hints => hints.ContainsKey(key)))
                ? true
                : context.HasInferredMessages || snapshot.RowBound is not null ? null : false;
    }

    /// <summary>Describes the share of keys that each side serves. Null for one side, or for too many.</summary>
    public string? Describe(ImmutableArray<ImmutableArray<NodeId>> sides)
    {
        if (sides.Length is < 2 or > MaxSides)
        {
            return null;
        }

        List<(ImmutableArray<NodeId> Nodes, RingAvailability Keys, bool AwaitsDetection)> known = [];
        foreach (var side in sides)
        {
            if (Observe(side) is var (placement, limits, undetected))
            {
                known.Add((side, _forecaster.ForEveryKey(placement, limits), undetected.Length > 0));
            }
        }

        var shares = known.Count(side => side.Keys.ServesEveryKey) == sides.Length
            ? [TopologyText.AllSidesAvailable]
            : known.ConvertAll(side => TextTemplate.Format(
                TopologyText.SideAvailability, TextTemplate.FormatList(side.Nodes), FormatShare(side.Keys.Reads),
                FormatShare(side.Keys.Writes)));
        if (known.Count(side => side.Keys.Writes.Coverage == KeyCoverage.All) > 1)
        {
            shares.Add(TopologyText.SidesDiverge);
        }

        if (known.Exists(side => side.AwaitsDetection && side.Keys.Reads.Served + side.Keys.Writes.Served > 0))
        {
            shares.Add(TopologyText.Undetected);
        }

        return shares.Count == 0 ? null : string.Join(' ', shares);
    }

    // Rounding must not turn "nearly all" into 100%, or "a few" into 0%.
    private static string FormatShare(RingOutlook outlook) => (outlook, Math.Floor(100 * outlook.Served)) switch
    {
        ({ IsExact: false }, 0) => TopologyText.UnknownShare,
        ({ IsExact: false }, var percent) => TextTemplate.Format(TopologyText.MinimumShare, percent),
        ({ Coverage: KeyCoverage.NotAll }, _) =>
            TextTemplate.Format(TopologyText.Share, Math.Clamp(100 * outlook.Served, 1, 99)),
        (_, var percent) => TextTemplate.Format(TopologyText.Share, percent),
    };

    // Returns null if the side's ring is unknown. A side does not learn of a change that the other side makes.
    private Observation? Observe(ImmutableArray<NodeId> side)
    {
        var statuses = side.Concat(FindFormerMembers(side)).Where(IsUp).ToDictionary(node => node, GetStatus);
        NodeSnapshot[] reported = [.. statuses.Values.OfType<NodeSnapshot>()];
        var placement = statuses.Count == 0 ? context.Session.PlacementAt(snapshot.EventNumber)
            : reported.Length == statuses.Count ? AvailabilityForecaster.FindSharedPlacement(reported)
            : FindUnchangedPlacement();
        if (placement is null)
        {
            return null;
        }

        var limits = _forecaster.GetLimits(statuses, snapshot.Faults.Values);
        NodeId[] absent = [.. snapshot.Nodes.Keys.Where(placement.HasMember).Except(statuses.Keys)];
        foreach (var (node, status) in statuses)
        {
            // The log does not say when a rebuild ends, so any node that has restarted may still be rebuilding.
            var view = snapshot.Nodes[node];
            limits[node] |= status is null && view.StartedAt != Instant.Zero ? NodeLimits.Rebuilding : NodeLimits.None;
            limits[node] |= absent.Any(peer => CannotDetect(view, peer)) ? NodeLimits.Unaware : NodeLimits.None;
        }

        NodeView[] members = [.. statuses.Keys.Where(placement.HasMember).Select(node => snapshot.Nodes[node])];
        return new(placement, limits, [.. absent.Where(peer => !members.All(member => HasDetected(member, peer)))]);
    }

    // A node that has left is on no side, but a side that has not learned of the change still sends it requests.
    private IEnumerable<NodeId> FindFormerMembers(ImmutableArray<NodeId> side)
    {
        var newest = context.Session.PlacementAt(snapshot.EventNumber);
        return snapshot.Nodes.Keys.Except(side).Where(node => DepartedNodes.Contains(node, newest)
            && side.Any(peer => !snapshot.IsCut(peer, node) && GetStatus(peer)?.Placement?.HasMember(node) == true));
    }

    private bool IsUp(NodeId node) => snapshot.Nodes[node].Condition == NodeCondition.Up;

    // A node's status describes only the present.
    private NodeSnapshot? GetStatus(NodeId node) => context.State.IsAtHead ? context.Session.GetNodeStatus(node) : null;

    // A suspicion is not enough. It expires, and then the node sends requests to the peer again.
    private static bool HasDetected(NodeView observer, NodeId peer) =>
        observer.GetAssessment(peer).Status == PeerStatus.Down;

    // Missing heartbeats reveal only the failure of a peer that has sent one. Otherwise, a request must fail first.
    private bool CannotDetect(NodeView observer, NodeId peer) => _forecaster.Options.Gossip is not null
        && observer.GetAssessment(peer).Status == PeerStatus.Unknown && !observer.Suspects.Contains(peer);

    private Placement? FindUnchangedPlacement()
    {
        var cuts = snapshot.Faults.Values.Where(fault => !fault.Barriers.IsEmpty).Select(fault => fault.Since);
        var before = context.Session.PlacementAt(context.Session.EventAt(cuts.DefaultIfEmpty(snapshot.Now).Min()));
        var now = context.Session.PlacementAt(snapshot.EventNumber);
        return now.Next is null && now.Epoch == before.Epoch ? now : null;
    }

    /// <summary>What the forecast needs to know about a side.</summary>
    /// <param name="Placement">The ring that the side's members share.</param>
    /// <param name="Limits">The side's running nodes, and the limits of each.</param>
    /// <param name="Undetected">The unreachable members to which some of those nodes may still send requests.</param>
    private sealed record Observation(Placement Placement, Dictionary<NodeId, NodeLimits> Limits, NodeId[] Undetected);
}

using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Builds the quorum meter of a request. A fallback node takes the slot of the replica it replaces.</summary>
internal static class QuorumMeterBuilder
{
    /// <summary>Returns null if no node has started to coordinate the request.</summary>
    public static QuorumMeter? Build(
        TracedRequest traced, RequestReplicas replicas, bool isStale, IClusterSession session, Instant now)
    {
        if (traced.Coordinator is not { } coordinator)
        {
            return null;
        }

        var replaced = replicas.Replaced;
        var succeeded = traced.Answers.Where(answer => answer.IsSuccess).Select(answer => answer.Replica).ToArray();
        var isReached = traced.Decision is not (null or ClientResponse.QuorumMissed or ClientResponse.TimedOut)
            && succeeded.Length >= traced.Required;
        var hasFailed = traced.HasEndedOnNodes && !isReached;

        // Of a replica and its fallback nodes, only the one that was contacted last is still expected to respond.
        var chosen = traced.Chosen.AddRange(replicas.Spares);
        var expected = chosen.Union(traced.Fallbacks.Select(fallback => fallback.Holder))
            .GroupBy(node => replaced.GetValueOrDefault(node, node))
            .Where(candidates => !candidates.Any(node => Array.IndexOf(succeeded, node) >= 0))
            .Select(candidates => candidates.Last())
            .Select(node => new QuorumSlot(
                node, false, traced.Answers.Exists(answer => answer.Replica == node) ? RingText.SlotRefused
                : WasNotAsked(node) ? RingText.SlotNotAsked
                : isReached && traced.IsPastTimeout && traced.Returned.ContainsKey(node) ? RingText.SlotNotNeeded
                : hasFailed || traced.IsPastTimeout ? RingText.NoResponse : RingText.SlotPending));
        var filled = traced.IsReading ? DescribeReads(traced, succeeded, isStale, session, now)
            : succeeded.Select(node => new QuorumSlot(node, true, RingText.SlotStored));
        var slots = filled.Concat(expected).Take(Math.Max(chosen.Length, succeeded.Length))
            .Select(slot => replaced.TryGetValue(slot.Node, out var replica) ? slot with { Replaces = replica } : slot);

        // A quorum of the old replicas and a quorum of the new replicas need not consist of the same nodes.
        var required = isReached && replicas.IsChanging && traced.Required > 0
            ? Math.Max(traced.Required, traced.Decision!.Replicas.Succeeded.Length)
            : traced.Required;
        return new QuorumMeter(coordinator, traced.IsReading, required, [.. slots])
        {
            IsJoint = replicas.IsChanging,
            IsReached = isReached,
            HasFailed = hasFailed,
        };

        // A coordinator that suspects too many replicas fails at once, without asking the others or itself.
        bool WasNotAsked(NodeId node) => replicas.Spares.Contains(node)
            ? !traced.HasSentGetTo(node)
            : traced is { Decision: ClientResponse.QuorumMissed missed, Answers: [] } && !missed.Replicas.Silent.Contains(node);
    }

    private static IEnumerable<QuorumSlot> DescribeReads(
        TracedRequest traced, NodeId[] responders, bool isStale, IClusterSession session, Instant now)
    {
        var rules = VersionRules.For(session.OptionsAt(traced.CoordinatedAt).VersionMode);
        var returned = responders.Select(node => (Node: node, Versions: GetReturnedVersions(traced, node, session)))
            .ToArray();
        var newest =
            returned.Aggregate(SiblingSet.Empty, (all, one) => rules.Merge(all, one.Versions ?? SiblingSet.Empty))
            .Siblings.Select(version => version.Dot).ToHashSet();
        var stale = isStale ? (traced.Response as ClientResponse.Read)?.Versions.Context : null;
        return returned.Select(one => one.Versions switch
        {
            null => new QuorumSlot(one.Node, true, RingText.SlotResponded),
            { IsEmpty: true } => new QuorumSlot(one.Node, true, RingText.SlotEmpty),
            var versions => new QuorumSlot(one.Node, true, "")
            {
                Values = ClientMarkBuilder.FormatValues(versions, traced, now),
                IsOutdated = !versions.Siblings.Any(version => newest.Contains(version.Dot)),
                IsPartOfStaleRead = versions.Siblings.All(version => stale?.Covers(version.Dot) == true),
            },
        });
    }

    /// <summary>Returns null if the versions are unknown, because a real cluster does not log its messages.</summary>
    private static SiblingSet? GetReturnedVersions(TracedRequest traced, NodeId node, IClusterSession session)
    {
        if (session.Mode == SessionMode.Live
            || (!traced.Returned.TryGetValue(node, out var versions) && node != traced.Coordinator))
        {
            return null;
        }

        // The coordinator reads its own copy without a message.
        return versions ?? (traced.CoordinatorVersions ??= StoredValueLabels.GetVersions(
            session.SnapshotAt(traced.CoordinatedAt).Nodes[traced.Coordinator!.Value], traced.Request.Key,
                session.OptionsAt(traced.CoordinatedAt).VersionMode));
    }
}

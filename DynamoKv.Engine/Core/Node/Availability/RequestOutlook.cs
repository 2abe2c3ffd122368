// The results of a RequestForecast, for one key and for all keys.
namespace DynamoKv.Engine.Node.Availability;

internal enum Outlook
{
    /// <summary>The request fails through every node.</summary>
    Fails,

    /// <summary>No replica responds, so a read succeeds only if a fallback node holds the key.</summary>
    OnlyIfHeld,

    /// <summary>The outcome depends on the coordinator, or on something that the nodes do not report.</summary>
    Unknown,

    /// <summary>The request succeeds through every node.</summary>
    Succeeds,
}

/// <summary>Why requests fail, or may fail.</summary>
/// <param name="LacksReplicas">True if too few nodes are reachable, whatever their limits.</param>
/// <param name="Limits">The limits of the reachable nodes that can decide the outcome.</param>
internal readonly record struct OutlookCause(bool LacksReplicas, NodeLimits Limits)
{
    public OutlookCause Combine(OutlookCause other) => new(LacksReplicas || other.LacksReplicas, Limits | other.Limits);
}

/// <summary>What happens to a request for one key.</summary>
internal readonly record struct RequestOutlook(Outlook Outcome, OutlookCause Cause)
{
    public static RequestOutlook Success => new(Outlook.Succeeds, default);

    public static RequestOutlook NoQuorum => new(Outlook.Fails, new(LacksReplicas: true, NodeLimits.None));

    public static RequestOutlook Unknown(NodeLimits limits) => new(Outlook.Unknown, new(LacksReplicas: false, limits));
}

/// <summary>The keys for which one kind of request succeeds, from the worst case to the best.</summary>
internal enum KeyCoverage
{
    None,

    /// <summary>Requests for some keys are certain to fail.</summary>
    NotAll,

    /// <summary>No request is certain to fail, but some may.</summary>
    Unknown,

    All,
}

/// <summary>What happens to one kind of request across the ring.</summary>
/// <param name="Served">The fraction of the ring in which every request succeeds.</param>
/// <param name="IsExact">True if every request in the rest of the ring fails.</param>
/// <param name="Cause">Why requests fail or, if none is certain to fail, why they may.</param>
internal sealed record RingOutlook(KeyCoverage Coverage, double Served, bool IsExact, OutlookCause Cause)
{
    public bool HasFailures => Coverage is KeyCoverage.None or KeyCoverage.NotAll;

    /// <summary>True if the outcome for some keys is <see cref="Outlook.Unknown"/>.</summary>
    public bool HasDoubts { get; private init; }

    /// <param name="lengths">The number of ring positions with each outlook.</param>
    public static RingOutlook Sum(IReadOnlyDictionary<RequestOutlook, long> lengths)
    {
        var failing = lengths.Keys.Where(one => one.Outcome is Outlook.Fails or Outlook.OnlyIfHeld).ToList();
        var coverage = lengths.Keys.All(one => one.Outcome == Outlook.Succeeds) ? KeyCoverage.All
            : lengths.Keys.All(one => one.Outcome == Outlook.Fails) ? KeyCoverage.None
            : failing.Count > 0 ? KeyCoverage.NotAll
            : KeyCoverage.Unknown;
        var causes = (failing.Count > 0 ? failing : [.. lengths.Keys]).Select(one => one.Cause);
        return new(
            coverage, (double)lengths.GetValueOrDefault(RequestOutlook.Success) / RingPosition.Count,
            IsExact: lengths.Keys.All(one => one.Outcome is Outlook.Succeeds or Outlook.Fails),
            causes.Aggregate((all, cause) => all.Combine(cause)))
        {
            HasDoubts = lengths.Keys.Any(one => one.Outcome == Outlook.Unknown),
        };
    }
}

/// <summary>Which keys a set of nodes can read and write.</summary>
/// <param name="Nodes">The nodes, and the limits of each.</param>
internal sealed record RingAvailability(
    RingOutlook Reads, RingOutlook Writes, ImmutableSortedDictionary<NodeId, NodeLimits> Nodes)
{
    public bool ServesEveryKey => Reads.Coverage == KeyCoverage.All && Writes.Coverage == KeyCoverage.All;

    public bool HasFailures => Reads.HasFailures || Writes.HasFailures;
}

// Defines the start conditions for planned faults.

namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>Specifies when a planned fault starts. All subtypes are defined here.</summary>
public closed record FaultStart
{
    internal abstract string ScenarioFields { get; }

    /// <summary>Starts the fault immediately. Valid only for manually injected faults.</summary>
    public sealed record Now : FaultStart
    {
        public static Now Instance { get; } = new();

        internal override string ScenarioFields => "";
    }

    public sealed record At(Instant Time) : FaultStart
    {
        internal override string ScenarioFields => $"at: {ScenarioValueFormatter.FormatDuration(Time.SinceStart)}";
    }

    /// <summary>Starts the fault once, after a matching event and an optional delay.</summary>
    public sealed record On(EventFilter Event, TimeSpan Delay = default) : FaultStart
    {
        internal override string ScenarioFields =>
            $"on: {Event.ToScenarioText()}" + (Delay == TimeSpan.Zero ? "" : $", delay: {ScenarioValueFormatter.FormatDuration(Delay)}");
    }

    /// <summary>Starts the fault repeatedly.</summary>
    /// <param name="Gap">The time between starts, and from <paramref name="From"/> to the first start.</param>
    /// <param name="To">The exclusive upper bound on start times.</param>
    public sealed record Every(Latency Gap, Instant From, Instant To) : FaultStart
    {
        internal override string ScenarioFields =>
            $"every: {Gap}, between: [{ScenarioValueFormatter.FormatDuration(From.SinceStart)}, {ScenarioValueFormatter.FormatDuration(To.SinceStart)}]";
    }
}

/// <summary>Selects the event that triggers a fault. A null node, owner or key matches any value.</summary>
/// <param name="Kind">One of <see cref="EventKind.Names"/>.</param>
/// <param name="Owner">The other node involved: a hint's owner, a suspected peer or a receiver.</param>
/// <param name="Nth">The one-based occurrence that triggers the fault.</param>
public sealed record EventFilter(string Kind, NodeId? Node = null, NodeId? Owner = null, Key? Key = null, int Nth = 1)
{
    /// <summary>Returns true if the entry matches the filter, ignoring <see cref="Nth"/>.</summary>
    public bool Fits(LogEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        return EventKind.Find(Kind)?.Event == entry.What.GetType() && MatchesNodesAndKey(entry.Node, entry.What);
    }

    internal bool MatchesNodesAndKey(NodeId? node, TraceEvent traceEvent) =>
        (Node is null || Node == node)
        && (Owner is null || Owner == EventSubject.OwnerOf(traceEvent))
        && (Key is null || Key == EventSubject.KeyOf(traceEvent));

    /// <summary>Formats the filter, for example "{ event: hint.stored, owner: D, nth: 1 }".</summary>
    public string ToScenarioText()
    {
        var nodeField = Node is { } node ? $", node: {ScenarioValueFormatter.FormatString(node.Value)}" : "";
        var ownerField = Owner is { } owner ? $", owner: {ScenarioValueFormatter.FormatString(owner.Value)}" : "";
        var keyField = Key is { } key ? $", key: {ScenarioValueFormatter.FormatString(key.Text)}" : "";
        return $"{{ event: {Kind}{nodeField}{ownerField}{keyField}, nth: {ScenarioValueFormatter.FormatNumber(Nth)} }}";
    }
}

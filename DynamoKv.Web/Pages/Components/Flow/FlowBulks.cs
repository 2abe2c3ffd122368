namespace DynamoKv.Web.Components.Flow;

/// <summary>
/// Operations of a real cluster that went together, as the puts of a batch do: the same nodes did the same for them in
/// the same steps, and they ended alike. One of them is drawn, and stands for all.
/// </summary>
public sealed class FlowBulks
{
    private readonly Dictionary<OperationId, int> _sizes; // 0: another stands for it

    private FlowBulks(Dictionary<OperationId, int> sizes) => _sizes = sizes;

    /// <summary>Each operation by itself.</summary>
    public static FlowBulks None { get; } = new([]);

    /// <summary>Whether any went together.</summary>
    public bool HasAny => _sizes.Count > 0;

    /// <summary>The entry at which the newest requests entered, often thousands before their answers; null: none is known.</summary>
    public long? NewestBegin { get; private init; }

    /// <summary>Finds them.</summary>
    /// <param name="entries">Of a real cluster, where all entries of a node's step have one time.</param>
    /// <param name="chosen">Stands for its bulk; of the others the first operation does.</param>
    public static FlowBulks Of(IReadOnlyList<LogEntry> entries, OperationId? chosen)
    {
        var steps = new Dictionary<Step, int>();
        var bulks = entries.Where(entry => entry.What is not WorldEvent)
            .GroupBy(entry => EventSubject.OperationOf(entry.What))
            .Where(operation => operation.Key is not null)
            .GroupBy(operation => string.Join(' ', operation.Select(NumberOf).Order()), operation => operation.Key!.Value);
        var sizes = new Dictionary<OperationId, int>();
        foreach (var bulk in bulks.Select(bulk => bulk.ToList()).Where(bulk => bulk.Count > 1))
        {
            bulk.ForEach(operation => sizes[operation] = 0);
            sizes[chosen is { } one && bulk.Contains(one) ? one : bulk[0]] = bulk.Count;
        }

        var newest = entries.Where(entry => entry.What is TraceEvent.RequestEntered).MaxBy(entry => entry.HappenedAt);
        return sizes.Count == 0 ? None : new FlowBulks(sizes) { NewestBegin = newest?.Number };

        int NumberOf(LogEntry entry)
        {
            var step = new Step(entry.Node, entry.HappenedAt, entry.What.GetType(), DetailOf(entry.What));
            return steps.TryGetValue(step, out var number) ? number : steps[step] = steps.Count;
        }
    }

    /// <summary>For how many operations one stands; 0: it is not drawn.</summary>
    public int SizeOf(OperationId? operation) => operation is { } named ? _sizes.GetValueOrDefault(named, 1) : 1;

    /// <summary>Whether an entry is drawn.</summary>
    public bool Shows(LogEntry entry) => !HasAny || SizeOf(EventSubject.OperationOf(entry.What)) > 0;

    private static object? DetailOf(TraceEvent what) => what switch
    {
        TraceEvent.RequestEntered entered => entered.Request.GetType(),
        TraceEvent.RequestForwarded forwarded => forwarded.Coordinator.Value,
        TraceEvent.Coordinating coordinating => string.Join(' ', coordinating.Replicas.Order()),
        TraceEvent.AnswerCounted counted => (counted.Replica, counted.IsSuccess),
        TraceEvent.OperationSettled settled => settled.Response.GetType(),
        TraceEvent.ClientAnswered answered => answered.Response.GetType(),
        _ => null,
    };

    private readonly record struct Step(NodeId? Node, Instant At, Type Kind, object? Detail);
}

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>
/// Groups the operations of a real cluster that took identical steps with the same outcome, such as the puts of a
/// batch. The diagram draws one representative for each group.
/// </summary>
public sealed class FlowOperationGroups
{
    // A size of 0 means that another operation represents the group.
    private readonly Dictionary<OperationId, int> _groupSizes;

    private FlowOperationGroups(Dictionary<OperationId, int> sizes) => _groupSizes = sizes;

    public static FlowOperationGroups None { get; } = new([]);

    public bool HasGroups => _groupSizes.Count > 0;

    internal int OperationCount => _groupSizes.Count;

    /// <summary>The newest request's entry number, possibly thousands of entries before its response.</summary>
    public long? NewestRequestEntry { get; private init; }

    /// <summary>
    /// Finds the groups in a real cluster's log, where entries from one processing step share a timestamp.
    /// </summary>
    /// <param name="selected">The operation that represents its group. Other groups use their first operation.</param>
    public static FlowOperationGroups FromEntries(IReadOnlyList<LogEntry> entries, OperationId? selected)
    {
        var steps = new Dictionary<StepSignature, int>();
        var groups = entries.Where(entry => entry.What is not WorldEvent)
            .GroupBy(entry => EventSubject.OperationOf(entry.What))
            .Where(operation => operation.Key is not null)
            .GroupBy(operation => string.Join(' ', operation.Select(GetStepId).Order()), operation => operation.Key!.Value);
        var sizes = new Dictionary<OperationId, int>();
        foreach (var members in groups.Select(members => members.ToList()).Where(members => members.Count > 1))
        {
            members.ForEach(operation => sizes[operation] = 0);
            sizes[selected is { } one && members.Contains(one) ? one : members[0]] = members.Count;
        }

        var newest = entries.Where(entry => entry.What is TraceEvent.RequestEntered).MaxBy(entry => entry.HappenedAt);
        return sizes.Count == 0 ? None : new FlowOperationGroups(sizes) { NewestRequestEntry = newest?.Number };

        int GetStepId(LogEntry entry)
        {
            var step = new StepSignature(entry.Node, entry.HappenedAt, entry.What.GetType(), GetGroupingDetail(entry.What));
            return steps.TryGetValue(step, out var number) ? number : steps[step] = steps.Count;
        }
    }

    /// <summary>Returns the size of the group that an operation represents, or 0 if the operation is hidden.</summary>
    public int GetGroupSize(OperationId? operation) => operation is { } named ? _groupSizes.GetValueOrDefault(named, 1) : 1;

    public bool IsVisible(LogEntry entry) => !HasGroups || GetGroupSize(EventSubject.OperationOf(entry.What)) > 0;

    private static object? GetGroupingDetail(TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.RequestEntered entered => entered.Request.GetType(),
        TraceEvent.RequestForwarded forwarded => forwarded.Coordinator.Value,
        TraceEvent.Coordinating coordinating => string.Join(' ', coordinating.Replicas.Order()),
        TraceEvent.AnswerCounted counted => (counted.Replica, counted.IsSuccess),
        TraceEvent.OperationSettled settled => settled.Response.GetType(),
        TraceEvent.ClientAnswered answered => (answered.Response.GetType(), answered.IsDropped),
        _ => null,
    };

    private readonly record struct StepSignature(NodeId? Node, Instant At, Type Kind, object? Detail);
}

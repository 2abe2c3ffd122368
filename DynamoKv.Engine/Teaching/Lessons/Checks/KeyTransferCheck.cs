using DynamoKv.Engine.Projections;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks that a node holds exactly these keys and that the ring assigns them to it (Dynamo paper, section 4.9).
/// </summary>
internal sealed record KeyTransferCheck(NodeId Node, ImmutableArray<Key> Keys) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"{Node} holds exactly the keys that the ring assigns to it: {string.Join(", ", Keys)}";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        if (!moment.Snapshot.Nodes.TryGetValue(Node, out var view))
        {
            return CheckResult.Not;
        }

        var assigned = GetAssignedKeys(moment).ToHashSet();
        return CheckResult.Now(assigned.SetEquals(Keys) && assigned.SetEquals(GetLiveKeys(view)), moment);
    }

    /// <inheritdoc/>
    public bool Equals(KeyTransferCheck? other) => other is not null && Node == other.Node && Keys.SequenceEqual(other.Keys);

    /// <inheritdoc/>
    public override int GetHashCode() => Node.GetHashCode();

    internal override string Observe(LessonMoment moment) => moment.Snapshot.Nodes.TryGetValue(Node, out var view)
        ? $"{Node} holds {List(GetLiveKeys(view))}. The ring assigns it {List(GetAssignedKeys(moment))}."
        : $"{Node} is not a node in the cluster.";

    private static string List(IEnumerable<Key> keys) =>
        keys.Select(key => key.Text).Order(StringComparer.Ordinal).ToList() is [_, ..] names ? RequestDescriber.List(names) : "no keys";

    private IEnumerable<Key> GetAssignedKeys(LessonMoment moment) =>
        moment.Snapshot.Nodes.Values.SelectMany(GetLiveKeys).Distinct().Where(key => moment.PrimariesOf(key).Contains(Node));

    private static IEnumerable<Key> GetLiveKeys(NodeView view) =>
        view.Rows.Where(row => row.Value.HasLiveValue).Select(row => row.Key);
}

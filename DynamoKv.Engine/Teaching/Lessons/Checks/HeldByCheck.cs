namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that exactly these nodes hold a live version of the key. Hints do not count.</summary>
internal sealed record HeldByCheck(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"{Key} is stored on {string.Join(", ", Nodes)} and on no other node";

    /// <inheritdoc/>
    public override bool IsOfPicture => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(FindHolders(moment).SequenceEqual(Nodes.Order()), moment);

    internal override string Observe(LessonMoment moment) => FindHolders(moment).ToList() is [_, ..] holders
        ? $"{Key} is stored on {string.Join(", ", holders)}."
        : $"No node stores {Key}.";

    private IEnumerable<NodeId> FindHolders(LessonMoment moment) => moment.Snapshot.Nodes.Values
        .Where(view => view.Rows.TryGetValue(Key, out var held) && held.HasLiveValue).Select(view => view.Id);

    /// <inheritdoc/>
    public bool Equals(HeldByCheck? other) => other is not null && Key == other.Key && Nodes.SequenceEqual(other.Nodes);

    /// <inheritdoc/>
    public override int GetHashCode() => Key.GetHashCode();
}

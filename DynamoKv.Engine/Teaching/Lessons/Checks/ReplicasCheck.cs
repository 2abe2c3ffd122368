namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that a key's preference list consists of these nodes, in order.</summary>
internal sealed record ReplicasCheck(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"the preference list of {Key} is {string.Join(", ", Nodes)}";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        CheckResult.Now(moment.PrimariesOf(Key).SequenceEqual(Nodes), moment);

    internal override string Observe(LessonMoment moment) =>
        $"The preference list of {Key} is {string.Join(", ", moment.PrimariesOf(Key))}.";

    /// <inheritdoc/>
    public bool Equals(ReplicasCheck? other) => other is not null && Key == other.Key
        && Nodes.SequenceEqual(other.Nodes);

    /// <inheritdoc/>
    public override int GetHashCode() => Key.GetHashCode();
}

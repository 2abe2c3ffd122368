namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable counter that keeps each actor's total increments and decrements (a PN-counter).</summary>
/// <remarks>To store a counter in a key, use <see cref="SharedCounter"/>.</remarks>
public sealed class PnCounter : IMergeableState<PnCounter>
{
    private const string TypeTag = MergeableJson.CounterTag;

    private readonly ActorCounts _increments;
    private readonly ActorCounts _decrements;
    private BinaryData? _json;

    private PnCounter(ActorCounts increments, ActorCounts decrements) =>
        (_increments, _decrements) = (increments, decrements);

    /// <summary>The counter that no actor has changed. Its value is 0.</summary>
    public static PnCounter Empty { get; } = new(ActorCounts.Empty, ActorCounts.Empty);

    /// <summary>The sum of all changes.</summary>
    /// <exception cref="OverflowException">Concurrent changes moved the sum out of the 64-bit range.</exception>
    public long Value => checked((long)Sum);

    int IMergeableState<PnCounter>.ActorBytes => _increments.JsonLength + _decrements.JsonLength;

    private Int128 Sum => _increments.Sum - _decrements.Sum;

    /// <summary>Parses the JSON that <see cref="ToJson"/> returns.</summary>
    /// <exception cref="InvalidDataException">The data is not a counter.</exception>
    public static PnCounter FromJson(BinaryData json) => MergeableJson.Read(
        json,
        TypeTag,
        ["increments", "decrements"],
        root => new PnCounter(
            ActorCounts.Read(root.GetProperty("increments")), ActorCounts.Read(root.GetProperty("decrements"))));

    /// <summary>Returns a counter with an amount added.</summary>
    /// <param name="actor">The writer's ID. This counter must include all of that actor's earlier changes.</param>
    /// <param name="delta">The amount to add, which may be negative.</param>
    /// <exception cref="OverflowException">The value or the actor's total would not fit in 64 bits.</exception>
    public PnCounter Add(string actor, long delta)
    {
        ActorIds.Validate(actor);
        var total = (delta > 0 ? _increments : _decrements)[actor] + Int128.Abs(delta);
        var sum = Sum + delta;

        // A change in the other direction is allowed, so that a counter can recover from a concurrent overflow.
        if (total > long.MaxValue || (delta > 0 && sum > long.MaxValue) || (delta < 0 && sum < long.MinValue))
        {
            throw new OverflowException(string.Create(
                CultureInfo.InvariantCulture,
                $"Cannot add {delta} to the counter, because its value or this actor's total would exceed 64 bits."));
        }

        return delta > 0
            ? new PnCounter(_increments.With(actor, (long)total), _decrements)
            : new PnCounter(_increments, _decrements.With(actor, (long)total));
    }

    /// <summary>Returns a counter that includes each change of both counters exactly once.</summary>
    public PnCounter Merge(PnCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);

        // The result is usually the other counter, whose instance keeps its JSON.
        var (increments, decrements) = (_increments.Max(other._increments), _decrements.Max(other._decrements));
        return increments == other._increments && decrements == other._decrements ? other : new(increments, decrements);
    }

    /// <summary>Returns the counter in its stored format.</summary>
    public BinaryData ToJson() => _json ??= MergeableJson.Write(TypeTag, writer =>
    {
        _increments.Write(writer, "increments");
        _decrements.Write(writer, "decrements");
    });

    bool IMergeableState<PnCounter>.SharesHistoryWith(PnCounter other) =>
        _increments.SharesActorWith(other._increments) || _decrements.SharesActorWith(other._decrements);

    bool IMergeableState<PnCounter>.IsAheadOf(PnCounter other, string actor) =>
        _increments[actor] > other._increments[actor] || _decrements[actor] > other._decrements[actor];
}

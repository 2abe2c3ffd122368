namespace DynamoKv.Engine.Checking;

/// <summary>A violation of an invariant.</summary>
/// <param name="Invariant">The name of the invariant, such as "NoAcknowledgedWriteLost".</param>
/// <param name="Witness">The numbers of the events that demonstrate the violation.</param>
internal sealed record Violation(string Invariant, string Sentence, ImmutableArray<long> Witness)
{
    public override string ToString() =>
        $"{Invariant}: {Sentence}{(Witness.IsEmpty ? "" : $" ({(Witness.Length == 1 ? "event" : "events")} {string.Join(", ", Witness)})")}";
}

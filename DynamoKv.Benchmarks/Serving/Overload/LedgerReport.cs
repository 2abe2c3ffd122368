namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>Compares the responses to writes under overload with what the cluster stored.</summary>
/// <param name="Acknowledged">The writes with status 200.</param>
/// <param name="Lost">The acknowledged writes whose value is not stored.</param>
/// <param name="Refused">The writes with status 503 that the node promised never to apply.</param>
/// <param name="RefusedButStored">The refused writes whose key exists.</param>
/// <param name="Unknown">The writes with any other response or none, which may or may not be stored.</param>
/// <param name="UnknownAndStored">The writes with an unknown outcome whose key exists.</param>
public sealed record LedgerReport(
    int Acknowledged, int Lost, int Refused, int RefusedButStored, int Unknown, int UnknownAndStored)
{
    public bool IsConsistent => Lost == 0 && RefusedButStored == 0;

    /// <inheritdoc/>
    public override string ToString() => $"{Acknowledged:N0} acknowledged ({Lost:N0} lost), "
        + $"{Refused:N0} refused ({RefusedButStored:N0} stored), {Unknown:N0} unknown ({UnknownAndStored:N0} stored)";
}

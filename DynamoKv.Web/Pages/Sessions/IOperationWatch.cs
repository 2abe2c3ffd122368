namespace DynamoKv.Web.Sessions;

/// <summary>Measures what clients are answered. Called on any thread; must be short and must not throw.</summary>
public interface IOperationWatch
{
    /// <summary>All answers so far; null: they are not counted.</summary>
    AnswerCounts? Counts => null;

    /// <summary>A request was answered.</summary>
    /// <param name="kind">What was asked.</param>
    /// <param name="response">The answer.</param>
    /// <param name="latency">How long it took: of a simulation in virtual time.</param>
    void Answered(OperationKind kind, ClientResponse response, TimeSpan latency);

    /// <summary>
    /// A write ended before it was asked for, as a read had shown that its conditions do not hold. That read was
    /// answered, and has the time.
    /// </summary>
    /// <param name="kind">What the client wanted.</param>
    void FoundChanged(OperationKind kind);
}

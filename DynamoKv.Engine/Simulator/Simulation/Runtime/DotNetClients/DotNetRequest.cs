using DynamoKv.Client.Retries;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>Asks the .NET client's own rules what to do with one request of a scenario's client.</summary>
internal sealed class DotNetRequest(RequestAttempts attempts, DotNetAddressList addresses)
{
    /// <summary>Starts an attempt, and returns the index of its node in the node table.</summary>
    public int StartAttempt()
    {
        attempts.MarkSent();
        return addresses.Nodes[attempts.Node];
    }

    /// <summary>Returns when to call <see cref="TryAbandonRead"/>, or null if only the timeout applies.</summary>
    public TimeSpan? GetReadPatience(ClientRequest request, TimeSpan attemptTimeout) =>
        request is ClientRequest.Get ? attempts.GetReadPatience(request.Options.Timeout, attemptTimeout) : null;

    /// <summary>Returns true if the current attempt must time out now.</summary>
    public bool TryAbandonRead() => attempts.TryAbandonRead();

    /// <summary>Tells the client that the node has responded to the current attempt.</summary>
    public void RecordResponse() => addresses.RecordResponse(attempts.Node);

    /// <summary>Ends an attempt, and returns the delay before the next one, or null if there is none.</summary>
    /// <param name="failure">Null if the attempt has a known result.</param>
    public TimeSpan? EndAttempt(AttemptFailure? failure)
    {
        if (failure is { IsUnknown: false })
        {
            return attempts.TryContinue(failure.Error, out var delay) ? delay : null;
        }

        attempts.RecordResult(failure?.Error);
        return null;
    }
}

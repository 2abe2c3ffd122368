namespace DynamoKv.Engine.DataApi;

/// <summary>Decides how the data API reports a response that is not a success.</summary>
internal static class FailedResponses
{
    private const string RefusedReadAdvice = " A replica refuses a read if its row is corrupt, or if the read is "
        + "strict and the replica is rebuilding. Run 'admin status', start any stopped members, and retry.";

    /// <summary>Returns the HTTP status and a short message.</summary>
    public static (int Status, string Error) Describe(ClientResponse response) => response switch
    {
        ClientResponse.AlreadyExists => (412, "The key already exists."),
        ClientResponse.Changed => (412, "The stored version does not satisfy the precondition."),
        ClientResponse.TooManySiblings many =>
            (409, $"The key has {many.Count} siblings, and the limit is {many.Limit}."),
        ClientResponse.Refused refused => (refused.IsTransient ? 503 : 400, refused.Reason),
        ClientResponse.Overloaded overloaded => (503,
            $"Node {overloaded.Coordinator} is overloaded, so it did not start the request. Retry in a moment."),
        ClientResponse.QuorumMissed { IsKeyWithheld: true } missed => (503,
            "A node withholds this key while it checks its data after a disk rollback or a rejoin. "
            + $"The request failed on {string.Join(", ", missed.Replicas.Failed)}. "
            + "Run 'admin status', start any members that the check waits for, and retry."),
        ClientResponse.QuorumMissed { IsDiskFull: true, Kind: OperationKind.Delete } missed => (503,
            $"The delete failed on {string.Join(", ", missed.Replicas.Failed)}, because a disk is full and the delete "
            + "would free no space on it. Delete large values first, retry after earlier tombstones have been reaped, "
            + "or enlarge the volume. 'admin status' names the full members."),
        ClientResponse.QuorumMissed { IsDiskFull: true } missed => (503,
            $"The write failed on {string.Join(", ", missed.Replicas.Failed)}, because a disk is full. "
            + "Delete keys or enlarge the volume. 'admin status' names the full members."),
        ClientResponse.QuorumMissed missed => (503,
            $"The {(missed.Kind == OperationKind.Get ? "read" : "write")} quorum was not reached. "
            + DescribeReplicaResponses(missed.Replicas)
            + (missed is { Kind: OperationKind.Get, Replicas.Failed: [_, ..] } ? RefusedReadAdvice : "")),
        ClientResponse.TimedOut timedOut => (504,
            $"{DescribeTimeout(timedOut)} "
            + (timedOut.Kind == OperationKind.Get ? "The read failed." : "The outcome of the write is unknown.")),
        _ => throw new InvalidOperationException($"No HTTP response is defined for {response.GetType().Name}."),
    };

    /// <summary>
    /// Returns true if a write that failed with a 5xx status was not applied and never will be. Clients repeat such a
    /// write.
    /// </summary>
    public static bool IsUnapplied(ClientResponse response) => response switch
    {
        ClientResponse.Overloaded or ClientResponse.QuorumMissed { MayBeSeen: false } => true,
        // A conditional write is not submitted if the read that checks its condition fails.
        ClientResponse.TimedOut { Kind: OperationKind.Get } => true,
        // A ring mismatch does not qualify. It precedes deduplication, so a duplicate of the request may still run.
        ClientResponse.Refused refused => refused.Code == RejectionCode.NotInCluster,
        _ => false,
    };

    public static string DescribeTimeout(ClientResponse.TimedOut timedOut) => timedOut.Missing switch
    {
        null => $"No quorum was reached within {timedOut.Waited.TotalMilliseconds:N0} ms.",
        MissingResponse.RequestDropped => $"A fault dropped the request on its way to node {timedOut.Operation.Entry}.",
        MissingResponse.ResponseDropped =>
            $"Node {timedOut.Operation.Entry} handled the request, but a fault dropped its response.",
        _ => $"No response arrived from node {timedOut.Operation.Entry} within "
            + $"{timedOut.Waited.TotalMilliseconds:N0} ms.",
    };

    public static string DescribeReplicaResponses(Participation replicas, bool hasTimedOut = false)
    {
        if (replicas.Asked.Length < replicas.Required && !replicas.Asked.IsEmpty)
        {
            return $"The quorum requires {replicas.Required} nodes, but only {string.Join(", ", replicas.Asked)} can "
                + "store the key. Start more nodes, or use a smaller r or w.";
        }

        if (replicas.LacksOwn)
        {
            var fallbackNodes = string.Join(", ", replicas.Hinted.Select(fallback => fallback.Holder));
            return $"Too few primary replicas responded. Responses received: {replicas.Succeeded.Length}, including "
                + $"those from fallback nodes ({fallbackNodes}).";
        }

        if (replicas is { Required: > 0, Succeeded: [], Failed: [], Silent: [_, ..] unreachable }
            && !hasTimedOut && unreachable.Length < replicas.Asked.Length)
        {
            return $"The request was not sent to any replica, because the quorum is {replicas.Required} and "
                + $"{string.Join(", ", unreachable)} cannot be reached. Retry later, or use a smaller r or w.";
        }

        if (replicas is { Required: > 0, Silent: [_, ..] needed } && replicas.Succeeded.Length >= replicas.Required)
        {
            return "While the membership or N, R and W are changing, both the old and the new replicas must reach a "
                + $"quorum. Responses received: {replicas.Succeeded.Length}. No response from "
                + $"{string.Join(", ", needed)}.";
        }

        // The count is then the one coordinator that was needed, not R or W.
        if (!hasTimedOut && replicas is { Required: 1, Succeeded: [], Failed: [], Silent: [_, ..] all })
        {
            return $"No replica can be reached. No response from {string.Join(", ", all)}.";
        }

        // Without a coordinator, the required number of responses is unknown.
        var parts = new[]
        {
            replicas.Required == 0
                ? ""
                : $"Received {replicas.Succeeded.Length} of {replicas.Required} required responses.",
            replicas.Silent.IsEmpty ? "" : $"No response from {string.Join(", ", replicas.Silent)}.",
            replicas.Failed.IsEmpty ? "" : $"The request failed on {string.Join(", ", replicas.Failed)}.",
        }.Where(part => part.Length > 0).ToList();
        return parts.Count == 0 ? "No replica responded." : string.Join(' ', parts);
    }
}

using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>Decides which of a read's replicas are asked, and when.</summary>
/// <remarks>
/// The Dynamo paper asks all N at once. With <see cref="NodeOptions.HedgeAfter"/>, a get asks only R. It asks one more
/// each time that delay passes, and replaces a replica that refuses or disconnects.
/// </remarks>
internal sealed class ReadFanOut(NodeScope scope)
{
    // A host does not report a closed connection as an input, so a waiting read checks for one.
    private static readonly TimeSpan ConnectionCheckInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Returns the replicas that an operation asks at once, in preference order.</summary>
    public ImmutableArray<NodeId> SelectFirst(CoordinatedOperation operation)
    {
        var replicas = operation.Replicas.Nodes;
        if (!IsHedged(operation))
        {
            return replicas;
        }

        var needed = Math.Max(1, Math.Max(operation.Quorum.R, operation.Quorum.PrimariesRead));
        return replicas.RemoveRange(replicas.OrderBy(GetRank).Skip(needed));
    }

    public void Start(PendingRead read, Message.ReplicaGet request)
    {
        var (replicas, first) = (read.Operation.Replicas.Nodes, SelectFirst(read.Operation));
        foreach (var replica in first)
        {
            if (replica != scope.Self)
            {
                scope.Outbox.Send(replica, request);
            }
        }

        if (first.Length < replicas.Length)
        {
            (read.Request, read.Unasked, read.LastAskedAt) = (request, replicas.RemoveRange(first), scope.Now);
            ScheduleCheck(read);
        }
    }

    /// <summary>Asks more replicas until those that can still respond are enough for the quorum.</summary>
    public void ReplaceFailedReplicas(PendingRead read)
    {
        while (CanAskMore(read) && !read.QuorumCounter.CanBeReachedWith(GetExpectedResponders(read)))
        {
            AskNext(read);
        }
    }

    public void OnHedgeDue(PendingRead read)
    {
        ReplaceFailedReplicas(read);
        if (CanAskMore(read) && GetTimeUntilHedge(read) <= TimeSpan.Zero)
        {
            AskNext(read);
        }

        if (CanAskMore(read))
        {
            ScheduleCheck(read);
        }
    }

    /// <summary>
    /// Involves the remaining replicas in a synchronous repair, unless W replicas already hold the read's result.
    /// </summary>
    public void PrepareSynchronousRepair(PendingRead read)
    {
        while (CanAskMore(read) && read.Operation.Replicas.Nodes.Count(read.IsUpToDate) < read.Operation.Quorum.W)
        {
            AskNext(read);
        }
    }

    public void AskRemaining(PendingRead read)
    {
        while (CanAskMore(read))
        {
            AskNext(read);
        }
    }

    private static bool CanAskMore(PendingRead read) => !read.Unasked.IsEmpty && !read.IsCompleted;

    // A moving key needs a quorum of two groups, and a fallback node holds only recent writes.
    private bool IsHedged(CoordinatedOperation operation) =>
        scope.Options.HedgeAfter > TimeSpan.Zero
        && operation is { Request: ClientRequest.Get, Replicas: { IsMoving: false, StandIns.IsEmpty: true } };

    // Replicas of the same rank are asked in preference order.
    private int GetRank(NodeId replica) =>
        replica == scope.Self ? 0 : scope.IsReachable(replica) && IsConnected(replica) ? 1 : 2;

    private bool IsConnected(NodeId replica) =>
        replica == scope.Self || !scope.Environment.IsPeerDisconnecting(replica);

    private ulong GetExpectedResponders(PendingRead read) => NodeBitmask.GetMask(
        read.Operation.Replicas.Nodes,
        read.Silent.RemoveAll(replica => !IsConnected(replica) || read.HasRejectedRing(replica)));

    private void AskNext(PendingRead read)
    {
        var next = read.Unasked.MinBy(GetRank);
        (read.Unasked, read.LastAskedAt) = (read.Unasked.Remove(next), scope.Now);
        scope.Outbox.Send(next, read.Request!);
    }

    private TimeSpan GetTimeUntilHedge(PendingRead read)
    {
        var waited = scope.Now - read.LastAskedAt;
        return scope.Options.HedgeAfter - (waited > TimeSpan.Zero ? waited : TimeSpan.Zero);
    }

    private void ScheduleCheck(PendingRead read)
    {
        var untilHedge = GetTimeUntilHedge(read);
        var delay = untilHedge < ConnectionCheckInterval ? untilHedge : ConnectionCheckInterval;
        scope.Outbox.Schedule(delay, new NodeTimer.HedgeDue(read.Operation.Id));
    }
}

// Puts that share their messages, their tally and their timers.
using System.Numerics;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>Puts with the same replicas, in whatever order, while all goes the same for them.</summary>
/// <param name="tally">Who has stored all of them.</param>
/// <param name="expected">How many there may be.</param>
internal sealed class PendingBulk(Tally tally, int expected)
{
    public List<BulkMember> Members { get; } = new((int)BitOperations.RoundUpToPowerOf2((uint)expected));

    public Tally Tally { get; } = tally;

    /// <summary>The operation that names them all.</summary>
    public OperationId Id => Unfolded?[0] ?? Members[0].Request.Operation;

    /// <summary>Their clients have their answers.</summary>
    public bool IsSettled { get; set; }

    /// <summary>
    /// Their names, once they go on one by one and are members no more: what comes for all of them, answers and timers,
    /// is passed to each.
    /// </summary>
    public OperationId[]? Unfolded { get; set; }

    /// <summary>The time for fallbacks has come once; from then on each has a timer of its own for it.</summary>
    public bool WasFallbackDue { get; set; }
}

/// <summary>A put that its coordinator has stored.</summary>
internal readonly record struct BulkMember(ClientRequest Request, BulkLane Lane, RingPosition Position, MadeVersion Made)
{
    /// <summary>The write as it would stand had it gone alone.</summary>
    public PendingWrite Alone()
    {
        var operation = Lane.First with { Request = Request };
        var write = new PendingWrite(operation, operation.NewWriteTally(), Made);
        foreach (var replica in Lane.Bulk.Tally.Succeeded)
        {
            write.Tally.Succeed(replica);
        }

        write.IsSettled = Lane.Bulk.IsSettled;
        return write;
    }
}

/// <summary>The puts of a bulk whose replicas stand in one order, in which their answers name them.</summary>
/// <param name="first">The first of them; the others differ in their requests only.</param>
/// <param name="bulk">With whom they go.</param>
internal sealed class BulkLane(CoordinatedOperation first, PendingBulk bulk)
{
    private Participation? _whenSettled;

    public CoordinatedOperation First { get; } = first;

    public PendingBulk Bulk { get; } = bulk;

    /// <summary>Who has taken part; to be asked when they are settled.</summary>
    public Participation Replicas =>
        _whenSettled ??= new(First.Replicas.Nodes, Bulk.Tally.Succeeded, [], Bulk.Tally.Silent, Bulk.Tally.Needed);
}

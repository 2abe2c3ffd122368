namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Decides whose rows the target of a move must receive before it is ready (docs/adr/0011).</summary>
/// <remarks>The target applies the rule to its streams, and the status to the members that respond.</remarks>
internal static class TransferSuppliers
{
    /// <summary>Returns the members whose rows are still missing. If there are none, the move is supplied.</summary>
    /// <param name="hasSupplied">Returns true for a member that has sent all its rows of the move.</param>
    /// <param name="maySkip">Returns true for a silent member that an operator has forgotten.</param>
    public static ImmutableArray<NodeId> FindMissing(
        TransferPlan plan, RangeMove move, Func<NodeId, bool> hasSupplied, Func<NodeId, bool> maySkip)
    {
        if (hasSupplied(move.Source))
        {
            return [];
        }

        var missingOthers = move.Others.RemoveAll(other => hasSupplied(other));
        if (maySkip(move.Source))
        {
            return missingOthers.RemoveAll(other => maySkip(other));
        }

        // Any one of the other replicas may have missed a write, so only all of them together replace the source.
        var isReplaced = plan.CanReplaceSource(move.Source) && !move.Others.IsEmpty && missingOthers.IsEmpty;
        return isReplaced ? [] : [move.Source];
    }
}

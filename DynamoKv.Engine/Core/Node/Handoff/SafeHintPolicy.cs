namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Keeps an undelivered hint until W replicas have it, and refuses new hints at the limits.</summary>
/// <remarks>
/// Real nodes use these rules (docs/adr/0070). A node refills its window when half of it is acknowledged. It lists its
/// oldest hints again instead of keeping a cursor, so it reads each key about twice, and cannot skip a hint that
/// changed meanwhile.
/// </remarks>
internal sealed class SafeHintPolicy(NodeScope scope, HintManager hints) : IHintPolicy
{
    /// <summary>Enough small hints for both nodes to share each commit among hundreds of them.</summary>
    public const int DefaultWindow = 1024;

    public bool CountsEachReplicaOnce => true;

    // An entry node needs no copy of its own, so a hint limit must not fail a write that the replicas can store.
    public bool RequiresEntryNodeHint => false;

    // A departing node may have transferred its rows, so a hint would be stranded. The sender redirects it later.
    public bool AcceptsDeliveries => !scope.IsLeaving && !scope.IsFormerMember(scope.Self);

    public bool IsHandingOffAllHints => scope.IsLeaving;

    public bool AwaitsLeavingMembers => true;

    // While the node has clients, it has no more rows in flight than for any other recovery.
    public int Window => hints.Options.ExplicitWindow
        ?? (scope.RecoveryPolicy is { AdaptsToLinks: true, Limits: var limits }
            ? Math.Min(DefaultWindow, limits.Keys * limits.Window)
            : DefaultWindow);

    public bool DeliversInBatches => true;

    /// <summary>Returns false for a leaving member, because the change waits until that member has no hints.</summary>
    public static bool StoresNewHints(Placement? placement, NodeId node) => placement?.IsLeaving(node) != true;

    public long GetSize(Hint hint) => hint.DiskBytes;

    public string? FindRefusalReason(Hint? known, Hint hint)
    {
        if (!StoresNewHints(scope.Placement, scope.Self))
        {
            return $"Node {scope.Self} is leaving the cluster, so it stores no new hints.";
        }

        if (new HintCapacity(hints.Options).HasSpaceFor(hints.GetTotals(hint.Target), known, hint))
        {
            return null;
        }

        hints.Retirement.RequestSpace(hint.Target);
        return $"Node {scope.Self} has reached its limit of hints for {hint.Target}.";
    }

    public void DropExcessHints(NodeId target)
    {
        // The refusals enforce the limits, and the next retirement pass frees space.
    }

    public void DropOldHints(NodeId target) => hints.Retirement.StartPass(target);
}

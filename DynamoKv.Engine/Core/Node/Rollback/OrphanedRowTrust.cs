namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Decides whose orphaned rows a replica accepts at any age (docs/adr/0014).</summary>
/// <remarks>The rows of any other sender must pass <see cref="Reaping.ResurrectionGuard"/>.</remarks>
internal static class OrphanedRowTrust
{
    /// <summary>Returns true if a sender cannot hold a value that the cluster has reaped without its vote.</summary>
    /// <param name="epoch">The sender's membership epoch when it sent the rows.</param>
    /// <param name="auditsRejoins">True if members audit their old data when they rejoin.</param>
    public static bool IsTrusted(NodeId sender, long epoch, Placement placement, bool auditsRejoins)
    {
        if (!placement.RejoinedMembers.Contains(sender))
        {
            return placement.HasMember(sender);
        }

        // The same epoch shows that the sender knows of its rejoin. It starts its audit before it accepts that view
        // (RejoinTracker), and sends no orphaned rows until the audit has ended (WithheldRowFilter).
        return auditsRejoins && placement.Current.HasMember(sender) && epoch == placement.Epoch;
    }
}

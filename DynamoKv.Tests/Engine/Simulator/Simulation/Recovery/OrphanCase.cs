// The cases in which a member leaves while it holds the only copies of rows that belong to other members.
namespace DynamoKv.Tests.Simulation.Recovery;

internal enum OrphanOrigin
{
    /// <summary>The leaving members were restored from the backups of a smaller cluster.</summary>
    Restore,

    /// <summary>The leaving member alone acknowledged writes, whose keys then moved while it was cut off.</summary>
    EarlierChange,
}

/// <summary>What happens once the leave has started to hand off the orphaned rows.</summary>
internal enum OrphanFault
{
    None,
    LeavingMemberRestarts,
    OwnerRestarts,
    OwnerIsCutOff,
    OwnersAreFull,

    /// <summary>An owner loses its disk and is forgotten, which amends the change.</summary>
    OwnerIsForgotten,

    /// <summary>A node that joins in the same change is lost and forgotten, after it has confirmed rows.</summary>
    JoiningOwnerIsForgotten,
}

internal sealed record OrphanCase(OrphanOrigin Origin, int N, OrphanFault Fault)
{
    // With N = 1, a key cannot move without its replica.
    public static IEnumerable<OrphanCase> All =>
        from origin in Enum.GetValues<OrphanOrigin>()
        from n in Enumerable.Range(1, 3)
        from fault in Enum.GetValues<OrphanFault>()
        where n > 1 || origin == OrphanOrigin.Restore
        select new OrphanCase(origin, n, fault);

    public override string ToString() => $"{Origin}-N{N}-{Fault}";
}

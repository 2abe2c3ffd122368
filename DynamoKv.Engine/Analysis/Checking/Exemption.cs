namespace DynamoKv.Engine.Checking;

/// <summary>
/// A reason for which a checker accepts harm, a generator avoids a fault, or the impact table does not rule harm out.
/// There are no other reasons, and a test compares this list with the exceptions in docs/reference/guarantees.md.
/// </summary>
/// <param name="Title">The bold sentence that introduces the exception on that page.</param>
internal sealed record Exemption(string Title)
{
    public static Exemption LostDisks { get; } = new("Losing or rolling back W disks can lose data.");

    public static Exemption ForgottenMember { get; } =
        new("Removing an unreachable member can lose the writes that only it holds.");

    public static Exemption SetAside { get; } = new("An audit can set aside the last copy of a write.");

    public static Exemption WrongClock { get; } =
        new("A node that loses its disk needs a correct clock or a running peer.");

    /// <summary>Never applies to the production profile.</summary>
    public static Exemption UnsafeHints { get; } = new("The plain profile can lose hints.");

    /// <summary>Real nodes have none of these settings.</summary>
    public static Exemption SimulatorSettings { get; } = new("Some simulator settings give up the guarantees.");

    public static Exemption WeakQuorums { get; } = new("The quorums are sloppy or do not overlap.");

    public static Exemption UndetectedLoss { get; } = new("A node has lost data without detecting it.");

    public static Exemption CorruptRow { get; } = new("A write has replaced a corrupt row.");

    public static Exemption RemovedMemberServes { get; } =
        new("A member was removed while it was unreachable, and still receives requests.");

    public static Exemption KeyMovedWithoutWrite { get; } =
        new("A key moved while every node that acknowledged a write was unreachable.");

    public static Exemption ForgottenJoiner { get; } =
        new("A joining node was forgotten through a member that is cut off.");

    public static Exemption OldSnapshots { get; } = new("Disk snapshots can restore deleted keys.");

    public static ImmutableArray<Exemption> All { get; } =
    [
        LostDisks, ForgottenMember, SetAside, WrongClock, UnsafeHints, SimulatorSettings, WeakQuorums, UndetectedLoss,
        CorruptRow, RemovedMemberServes, KeyMovedWithoutWrite, ForgottenJoiner, OldSnapshots,
    ];
}

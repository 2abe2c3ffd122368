// The small cases of recovery from lost machines.
namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>What the operator does about a lost member.</summary>
internal enum Remedy { Forget, Replace, Rebuild }

/// <summary>One way to lose the last members of a small cluster, and to recover.</summary>
/// <param name="Remedies">One remedy for each lost member, in the order of the commands.</param>
/// <param name="HasAbsentMember">True if member B is also down, and returns after the commands.</param>
/// <param name="UsesTwoMembers">True if the second command goes to another member than the first.</param>
/// <param name="Waits">True if requests are sent between the commands. Otherwise, the commands follow at once.</param>
internal sealed record RecoveryCase(
    int Size, Quorum Quorum, ImmutableArray<Remedy> Remedies, bool HasAbsentMember, bool UsesTwoMembers, bool Waits)
{
    private static readonly bool[] Both = [false, true];

    private static IEnumerable<ImmutableArray<Remedy>> RemedyOrders => Enum.GetValues<Remedy>().SelectMany(
        first => Enum.GetValues<Remedy>().Select(second => ImmutableArray.Create(first, second)).Prepend([first]));

    public static IEnumerable<RecoveryCase> All =>
        from size in Enumerable.Range(2, 3)
        from quorum in (Quorum[])[Quorum.Default, new(2, 1, 2)]
        from remedies in RemedyOrders
        let survivors = size - remedies.Length
        from isAbsent in Both
        from usesTwo in Both
        from waits in Both
        where survivors > (isAbsent || usesTwo ? 1 : 0) && !(isAbsent && usesTwo)
        where remedies.Length > 1 || (waits && !usesTwo)
        select new RecoveryCase(size, quorum, remedies, isAbsent, usesTwo, waits);

    public override string ToString() =>
        $"{Size} members, N = {Quorum.N}: {string.Join(Waits ? ", then " : " and ", Remedies)}"
        + (HasAbsentMember ? ", B is down" : "") + (UsesTwoMembers ? ", through A and B" : "");
}

namespace DynamoKv.Engine.Membership;

/// <summary>Rejects membership changes that would break the cluster's replication guarantees.</summary>
internal static class MembershipRules
{
    /// <summary>Returns null if a plan is valid, or an error message that explains how to fix it.</summary>
    /// <param name="replicas">The replication factor (N).</param>
    public static string? Problem(MembershipView view, ImmutableArray<MemberRecord> staged, RingOptions options, int replicas)
    {
        var before = view.Members.Select(member => member.Record).Where(record => record.IsInCurrentRing).ToList();
        var after = staged.Aggregate(view, (known, record) => known.With(record)).Members
            .Select(member => member.Record).Where(record => record.IsInNextRing).ToList();
        var isShrinking = after.Count < before.Count;
        if (after.Count == 0)
        {
            return "This change would remove every member. The cluster must keep at least one.";
        }

        if (isShrinking && after.Count < replicas)
        {
            return $"This change would leave {CountedNoun.Format(after.Count, "member")}, but the replication factor (N) is {replicas}. "
                + $"Keep at least {replicas} members, or add other nodes first.";
        }

        if (options.Strategy == PartitionStrategy.EqualPartitionsEqualTokens && after.Count > options.Partitions)
        {
            return $"A cluster of {after.Count} members needs at least {after.Count} partitions, but the ring has only {options.Partitions}. Add fewer nodes.";
        }

        return FindMisspelledRack(view, staged, after) ?? ValidateRacks(before, after, replicas);
    }

    /// <summary>Returns true if every current member has a rack, so that a joining node needs one too.</summary>
    public static bool RequiresRack(IEnumerable<MemberRecord> members) =>
        members.Where(record => record.IsInCurrentRing).ToList() is [_, ..] current
        && current.TrueForAll(record => record.Rack is not null);

    // The ring compares racks exactly, so a second spelling would put two replicas of a key in one real rack. A
    // spelling that is already in use stays valid, so that a cluster that has both can still add and replace members.
    private static string? FindMisspelledRack(
        MembershipView view, ImmutableArray<MemberRecord> staged, List<MemberRecord> after)
    {
        var inUse = view.Members.Select(member => member.Record).Where(record => record.Phase != MemberPhase.Removed);
        var problems =
            from joining in staged
            where joining is { Phase: MemberPhase.Joining, Rack: not null }
            where inUse.All(member => member.Rack != joining.Rack)
            from other in after
            where other.Rack is not null && other.Rack != joining.Rack
            where RemoveSpaces(other.Rack).Equals(RemoveSpaces(joining.Rack), StringComparison.OrdinalIgnoreCase)
            select $"The rack '{joining.Rack}' of node {joining.Id} differs from the rack '{other.Rack}' of node "
                + $"{other.Id} only in case or spaces, so they would count as two racks. Use the same spelling for "
                + "one rack, or clearly different names for two.";
        return problems.FirstOrDefault();

        static string RemoveSpaces(string? rack) => string.Concat((rack ?? "").Where(c => !char.IsWhiteSpace(c)));
    }

    // A key's replicas span up to N racks. A membership change must not reduce that number.
    private static string? ValidateRacks(List<MemberRecord> before, List<MemberRecord> after, int replicas)
    {
        if (after.Count == 0 || !RequiresRack(before))
        {
            return null;
        }

        if (after.FirstOrDefault(record => record.Rack is null) is { } memberWithoutRack)
        {
            return $"Node {memberWithoutRack.Id} has no rack, but all current members do. Specify a rack for it.";
        }

        var (racksBefore, racksAfter) = (CountRacksPerKey(before, replicas), CountRacksPerKey(after, replicas));
        return racksAfter < racksBefore
            ? $"This change would reduce the number of racks that hold each key from {racksBefore} to {racksAfter}. Keep members in at least {racksBefore} racks."
            : null;
    }

    private static int CountRacksPerKey(List<MemberRecord> members, int replicas) =>
        Math.Min(replicas, members.Select(record => record.Rack).Distinct(StringComparer.Ordinal).Count());
}

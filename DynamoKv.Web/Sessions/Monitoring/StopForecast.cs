// Predicts what happens to requests after members stop.
using DynamoKv.Engine.Node.Availability;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Whether members can be stopped. The API reports these names in snake_case.</summary>
internal enum StopVerdict
{
    Safe,
    NotYet,

    /// <summary>The quorums would not allow the stop even if all other members were healthy.</summary>
    Never,
}

/// <summary>A verdict on a stop, and one or more sentences that explain it to an operator.</summary>
internal sealed record StopAdvice(StopVerdict Verdict, string Message);

/// <summary>Says whether every key could be read and written without some members.</summary>
/// <param name="statuses">Each known node's own status, or null if the node is not responding.</param>
/// <param name="faults">The active faults.</param>
internal sealed class StopForecast(
    AvailabilityForecaster forecaster, IReadOnlyDictionary<NodeId, NodeSnapshot?> statuses,
    IEnumerable<FaultView> faults)
{
    private readonly Placement? _placement = StopSafety.FindNewestPlacement(statuses);

    public static StopForecast Create(
        IClusterState session, ClusterSnapshot cluster, IReadOnlyDictionary<NodeId, NodeSnapshot?> statuses) =>
        new(AvailabilityForecaster.For(session), statuses, cluster.Faults.Values);

    /// <summary>Returns a warning if some member could not be stopped even without any blocker, or else null.</summary>
    public StopAdvice? FindWarning()
    {
        if (_placement is null)
        {
            return null;
        }

        // Without limits, every member is as important as any other.
        var settled = GetSettledPlacement(_placement);
        NodeId[] members = [.. settled.Current.Members.Select(member => member.Id)];
        if (FindQuorumProblem(settled, [members[0]], "a node") is { } never)
        {
            return never;
        }

        // Recoveries end without help, and are blockers instead.
        var limits = forecaster.GetLimits(
            members.ToDictionary(node => node, statuses.GetValueOrDefault), faults,
            except: NodeLimits.Rebuilding | NodeLimits.Auditing | NodeLimits.Unaware);
        var harmful = (
            from member in limits.Values.Any(limit => limit != NodeLimits.None) ? members : []
            let keys = forecaster.ForEveryKey(settled, limits.Where(node => node.Key != member).ToDictionary())
            where !keys.ServesEveryKey
            select (Member: member, Keys: keys)).ToList();
        return harmful is [var (first, firstKeys), ..]
            ? new(
                StopVerdict.NotYet,
                $"It is not safe to stop {string.Join(" or ", harmful.Select(one => one.Member))}. "
                + DescribeFailures([first], firstKeys))
            : null;
    }

    /// <summary>Returns the responding members that cannot store writes, sorted by ID.</summary>
    public ImmutableArray<NodeId> FindUnwritableMembers()
    {
        var members = statuses.Where(node => node.Value is not null && _placement?.HasMember(node.Key) == true);
        var limits = forecaster.GetLimits(members.ToDictionary(), faults);
        return [.. limits.Keys.Where(member => limits[member].HasFlag(NodeLimits.FullDisk)).Order()];
    }

    /// <param name="blockers">The blockers that remain for this stop.</param>
    public StopAdvice Check(ImmutableSortedSet<NodeId> stopping, IReadOnlyList<StopBlocker> blockers)
    {
        var names = string.Join(", ", stopping);
        var reasons = blockers.Select(blocker => blocker.Message).ToList();
        if (_placement is null)
        {
            reasons.Add("No responding node has joined a cluster.");
            return new(StopVerdict.NotYet, string.Join(' ', reasons));
        }

        if (FindQuorumProblem(GetSettledPlacement(_placement), stopping, names) is { } never)
        {
            return never;
        }

        var remaining = statuses
            .Where(node => node.Value is not null && _placement.HasMember(node.Key) && !stopping.Contains(node.Key));

        // A member that restarted while a named node was down has never heard from it, which waiting cannot change.
        var limits = forecaster.GetLimits(remaining.ToDictionary(), faults, except: NodeLimits.Unaware);
        var keys = forecaster.ForEveryKey(_placement, limits);
        if (!keys.ServesEveryKey)
        {
            reasons.Add(DescribeFailures(stopping, keys));
        }

        return reasons.Count == 0
            ? new(StopVerdict.Safe, $"It is safe to stop {names}. The other members can read and write every key.")
            : new(StopVerdict.NotYet, string.Join(' ', reasons));
    }

    private StopAdvice? FindQuorumProblem(Placement settled, IReadOnlyCollection<NodeId> stopping, string names)
    {
        var healthy = settled.Current.Members.Select(member => member.Id).Except(stopping);
        var keys = forecaster.ForEveryKey(settled, healthy.ToDictionary(node => node, _ => NodeLimits.None));
        var failing = !keys.Reads.HasFailures ? "writes" : !keys.Writes.HasFailures ? "reads" : "reads and writes";
        var (quorum, members) = (settled.Quorum, CountedNoun.Format(settled.Current.Members.Length, "member"));
        return keys.HasFailures
            ? new(
                StopVerdict.Never,
                $"Stopping {names} would make keys unavailable for {failing}, because the cluster has {members} and "
                + $"uses N = {quorum.N}, R = {quorum.R} and W = {quorum.W}.")
            : null;
    }

    private static string DescribeFailures(IEnumerable<NodeId> stopping, RingAvailability keys) =>
        $"Without {string.Join(", ", stopping)}, "
        + $"{string.Join(", and ", AvailabilityText.DescribeFailures(keys, includesDoubts: true))}.";

    // A change that is in progress will end, so only the placement after it can rule out a stop for good.
    private static Placement GetSettledPlacement(Placement placement) => placement.Next is { } next
        ? new(next, Next: null, placement.Epoch) { Quorum = placement.NextQuorum }
        : placement;
}

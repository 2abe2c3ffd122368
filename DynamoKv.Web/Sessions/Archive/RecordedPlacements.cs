using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// Rebuilds the rings and quorums of a recorded run. Events name the members, and the scenario has their tokens.
/// </summary>
internal static class RecordedPlacements
{
    private const int MaxEpochsPerMember = 20;

    /// <exception cref="InvalidDataException">The log has members or changes that the scenario lacks.</exception>
    public static PlacementHistory FromLog(ScenarioFile file, IEnumerable<LogEntry> log) =>
        Rebuild(file, file.Seed, log, mustMatchScenario: true);

    /// <summary>Keeps the last known ring if the log has a member that the scenario lacks.</summary>
    public static PlacementHistory FromSimulatedLog(ScenarioFile file, ulong seed, IEnumerable<LogEntry> log) =>
        Rebuild(file, seed, log, mustMatchScenario: false);

    private static PlacementHistory Rebuild(
        ScenarioFile file, ulong seed, IEnumerable<LogEntry> log, bool mustMatchScenario)
    {
        var cluster = file.Cluster;
        var founders = HashRing.Build(cluster.Members, file.GetRingOptions(seed));
        var history = new PlacementHistory(new(founders, Next: null, Epoch: 0) { Quorum = cluster.Node.Quorum });
        var known = cluster.Members.Select(member => new Join(Instant.Zero, member)).Concat(FindJoins(file))
            .ToLookup(join => join.Member.Id);
        var quorums = new Dictionary<NodeId, TraceEvent.QuorumChanged>();

        // The log is untrusted, and every change builds a ring. One join or leave takes only a few epochs.
        var changesLeft = MaxEpochsPerMember * known.Count;
        foreach (var entry in log)
        {
            if (entry.Node is not { } node)
            {
                continue;
            }

            if (entry.What is TraceEvent.QuorumChanged learned)
            {
                quorums[node] = learned; // A node logs new quorums just before the placement that has them.
            }
            else if (entry.What is TraceEvent.PlacementChanged changed && changed.Epoch > history.Latest.Epoch)
            {
                var matches = --changesLeft >= 0 && !changed.Members.IsEmpty
                    && changed.Members.Concat(changed.Next).All(known.Contains);
                if (!matches && mustMatchScenario)
                {
                    throw new InvalidDataException(
                        "The recording is corrupt, because its membership changes do not match its scenario. "
                        + "Copy the file again from the results folder.");
                }

                var latest = history.Latest;
                var current = matches ? ChangeMembers(latest.Current, changed.Members, FindMember) : latest.Current;
                var next = matches && !changed.Next.IsEmpty ? ChangeMembers(current, changed.Next, FindMember) : null;
                var (quorum, nextQuorum) = quorums.GetValueOrDefault(node) ?? new(latest.Quorum, null);
                var placement = new Placement(current, next, changed.Epoch) { Quorum = quorum };
                history.Record(entry.Number, placement with { NextQuorum = nextQuorum ?? quorum });

                // A user can stage a node again with other tokens. The last attempt before its join started counts.
                RingMember FindMember(NodeId id) => latest.Next?.Members.FirstOrDefault(member => member.Id == id)
                    ?? (known[id].LastOrDefault(join => join.At <= entry.At) ?? known[id].First()).Member;
            }
        }

        return history;
    }

    private static IEnumerable<Join> FindJoins(ScenarioFile file) => file.Faults
        .Select(fault => ToJoin(Instant.Zero, new PlanFaultAction(fault)))
        .Concat(file.ManualActions.Select(step => ToJoin(step.At, step.Action)))
        .OfType<Join>();

    private static Join? ToJoin(Instant at, ScenarioAction action) => action switch
    {
        JoinAction join => new(at, new(join.Node, join.Tokens, join.Rack)),
        CommandAction { Command: NodeCommand.StageJoin join } => new(at, new(join.Node, join.Tokens, join.Rack)),
        PlanFaultAction { Fault.What: PlannedAction.Do planned } => ToJoin(at, planned.Action),
        _ => null,
    };

    // The order of joins and leaves matters, so the ring is changed rather than built again.
    private static HashRing ChangeMembers(HashRing ring, ImmutableArray<NodeId> members, Func<NodeId, RingMember> find)
    {
        var joined = members.Where(node => !ring.HasMember(node))
            .Aggregate(ring, (grown, node) => grown.Join(find(node)));
        return ring.Members.Where(member => !members.Contains(member.Id))
            .Aggregate(joined, (shrunk, member) => shrunk.Leave(member.Id));
    }

    private sealed record Join(Instant At, RingMember Member);
}

// Entry-by-entry comparison of the vector clocks of two versions.

namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>One actor's counters in two vector clocks. A missing entry counts as 0.</summary>
/// <param name="Actor">The node name, plus the incarnation if the node has more than one.</param>
internal readonly record struct ClockRow(string Actor, long Left, long Right);

/// <summary>Compares the vector clocks of two versions entry by entry (Dynamo paper, section 4.4).</summary>
/// <param name="Rows">The entries of both clocks, sorted by actor.</param>
/// <param name="ByClock">The ordering according to plain vector clocks.</param>
/// <param name="ByWrite">The true causal ordering of the writes, based on their dots.</param>
internal sealed record ClockComparison(ImmutableArray<ClockRow> Rows, ClockRelation ByClock, ClockRelation ByWrite)
{
    /// <summary>True if plain vector clocks give the wrong order, as for concurrent writes through one node.</summary>
    public bool IsMisleading => ByClock != ByWrite;

    public static ClockComparison Of(WrittenVersion left, WrittenVersion right)
    {
        var (leftClock, rightClock) = (left.Seen.Including(left.Dot), right.Seen.Including(right.Dot));
        VersionActor[] actors = [.. leftClock.Entries.Concat(rightClock.Entries).Select(entry => entry.Actor).Distinct().Order()];
        var rows = actors.Select(actor => new ClockRow(FormatActor(actor, actors), leftClock[actor], rightClock[actor]));
        return new ClockComparison([.. rows], leftClock.CompareTo(rightClock), GetCausalRelation(left, right));
    }

    private static string FormatActor(VersionActor actor, VersionActor[] actors) =>
        actors.Count(other => other.Node == actor.Node) == 1 ? actor.Node.Value : actor.ToString();

    private static ClockRelation GetCausalRelation(WrittenVersion left, WrittenVersion right) => (left.HasSeen(right), right.HasSeen(left)) switch
    {
        _ when left.Dot == right.Dot => ClockRelation.Equal,
        (true, false) => ClockRelation.After,
        (false, true) => ClockRelation.Before,
        _ => ClockRelation.Concurrent,
    };
}

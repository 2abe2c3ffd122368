using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Decides how long a node keeps clients' deletes, so that a mistake can still be undone.</summary>
/// <remarks>
/// The retention only delays proposals. Votes and safety rules use the grace period. A node with too many deletes gives
/// up the oldest ones. It remembers where they end instead of how many they are, because the other replicas give up the
/// same deletes, and the numbers would add up. The scan goes by key, so one pass counts the deletes and samples their
/// times, and the next pass proposes those up to a cutoff. The key's hash orders deletes of the same time. A restarted
/// node counts again first.
/// </remarks>
internal sealed class TombstoneRetention(NodeScope scope, LocalReplica local)
{
    private DeleteCensus _census = new();
    private DeleteRank? _lastExcess; // The newest delete that the previous pass found to be over the limit.

    public TimeSpan Configured => Options.Retention > Options.Grace ? Options.Retention.Value : Options.Grace;

    /// <summary>How long deletes are kept now. If the limit shortens this time, it is rounded down.</summary>
    public TimeSpan Current => (scope.WallTime - _lastExcess?.DeletedAt) switch
    {
        { } age when age < AgeLimit => RoundDown(age) > Options.Grace ? RoundDown(age) : Options.Grace,
        _ => AgeLimit,
    };

    /// <summary>The node keeps the deletes that come after this rank, and all deletes in the grace period.</summary>
    public DeleteRank Cutoff
    {
        get
        {
            var lastOverdue = DeleteRank.LastAt(scope.WallTime + AgeLimit.Negate());
            return _lastExcess is { } lastExcess && lastExcess.IsAfter(lastOverdue) ? lastExcess : lastOverdue;
        }
    }

    public bool IsShortened => Current < Configured;

    public bool IsShortOfSpace => Configured > Options.Grace && local.Store.IsNearlyFull;

    private TimeSpan AgeLimit => IsShortOfSpace ? Options.Grace : Configured;

    private ReapingOptions Options => scope.Options.Reaping!;

    /// <summary>Counts a delete past the grace period, even if it is proposed, because the proposal may fail.</summary>
    public void Count(DeleteRank delete)
    {
        if (scope.WallTime - delete.DeletedAt < Configured)
        {
            _census.Add(delete);
        }
    }

    public void EndPass() => (_lastExcess, _census) = (_census.FindCutoff(Options.MaxRetainedTombstones), new());

    private static TimeSpan RoundDown(TimeSpan age) => age switch
    {
        { TotalHours: >= 2 } => TimeSpan.FromHours(Math.Floor(age.TotalHours)),
        { TotalMinutes: >= 2 } => TimeSpan.FromMinutes(Math.Floor(age.TotalMinutes)),
        _ => TimeSpan.FromSeconds(Math.Floor(age.TotalSeconds)),
    };
}

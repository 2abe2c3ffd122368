// Finds runs that share history with a given run.
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>A run that shares history with the displayed run.</summary>
public sealed record RunBranch(string Name, long LastSharedEvent, long LastEvent);

/// <summary>Finds forks and their parents by comparing logs, so no fork relationship has to be stored.</summary>
public static class RunBranchFinder
{
    private const int ReadBatchSize = 5_000;

    /// <summary>Returns the other runs with the same scenario and seed, longest shared history first.</summary>
    public static ImmutableArray<RunBranch> FindBranches(IReadOnlyRun session, IEnumerable<IReadOnlyRun> all) =>
    [
        .. all.Where(other => other != session && other.Mode == session.Mode && other.Seed == session.Seed && other.Title == session.Title)
            .Select(other => new RunBranch(other.Name, FindLastSharedEvent(session, other), other.LastEvent))
            .Where(branch => branch.LastSharedEvent > 0)
            .OrderByDescending(branch => branch.LastSharedEvent).ThenBy(branch => branch.Name, StringComparer.Ordinal),
    ];

    public static long FindLastSharedEvent(IClusterLog left, IClusterLog right)
    {
        var last = Math.Min(left.LastEvent, right.LastEvent);
        for (var from = 1L; from <= last; from += ReadBatchSize)
        {
            var (ours, theirs) = (left.ReadLog(from, ReadBatchSize), right.ReadLog(from, ReadBatchSize));
            for (var index = 0; index < ReadBatchSize && from + index <= last; index++)
            {
                if (!AreSameEvent(ours[index], theirs[index]))
                {
                    return from + index - 1;
                }
            }
        }

        return last;
    }

    // An internal event is determined by its cause. An external event has no cause, so compare its full text.
    private static bool AreSameEvent(LogEntry left, LogEntry right) =>
        left.At == right.At && left.Node == right.Node && left.Cause == right.Cause && left.What.GetType() == right.What.GetType()
        && (left.Cause != 0 || LogLine.Format(left) == LogLine.Format(right));
}

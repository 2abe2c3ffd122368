using DynamoKv.Engine.Lessons.Acts;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Derives the passage of time in a task from its solution, so that a student who follows the solution gets its result.
/// </summary>
internal sealed class TaskTiming
{
    public static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(1);

    /// <summary>The time that the solution waits after its first n actions, at index n.</summary>
    private readonly List<TimeSpan> _waits = [TimeSpan.Zero];

    public TaskTiming(ImmutableArray<LessonAct> solution)
    {
        foreach (var act in solution)
        {
            if (act is LessonAct.Wait wait)
            {
                _waits[^1] += wait.Time;
            }
            else
            {
                _waits.Add(TimeSpan.Zero);
            }
        }

        RacesReplication = solution.Zip(solution.Skip(1))
            .Any(pair => pair is (LessonAct.Ask { Kind: not OperationKind.Get }, not LessonAct.Wait));
    }

    /// <summary>
    /// True if the solution acts immediately after a write, as it must to read a stale replica. The write's remaining
    /// messages then have to stay in flight.
    /// </summary>
    public bool RacesReplication { get; }

    public TimeSpan FinalWait => _waits[^1];

    public TimeSpan LongestWait => _waits.Append(DefaultWait).Max();

    /// <summary>Returns how long the solution waits after a number of actions, or null if it does not wait.</summary>
    public TimeSpan? GetWaitAfter(int actions) => _waits.ElementAtOrDefault(actions) is { Ticks: > 0 } wait ? wait : null;
}

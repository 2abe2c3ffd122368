using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;

namespace DynamoKv.Engine.Lessons;

/// <summary>
/// Finds the log entry that demonstrates a lesson step. For a check on cluster state, this is the entry that first made
/// the check pass.
/// </summary>
internal static class LessonEvidence
{
    /// <summary>Plays a step's solution and returns the number of the entry that demonstrates the step.</summary>
    internal static long Of(LessonPlayer player, LessonStep step)
    {
        var since = player.Head;
        var before = player.Look(since).Snapshot;
        player.Play(step);
        var found = Of(step is LessonStep.Prediction prediction ? prediction.Holds : ((LessonStep.Do)step).Check, player.Look(since), before);
        return found == 0 ? player.Head : found;
    }

    /// <summary>Returns the number of the entry that shows the check passing, or 0 if no single entry does.</summary>
    /// <param name="before">The cluster snapshot at the start of the step.</param>
    public static long Of(LessonCheck check, LessonMoment moment, ClusterSnapshot before) =>
        FindCandidateEntry(check, moment, before) is > 0 and var candidate ? AdvanceUntilCheckPasses(check, moment, before, candidate) : 0;

    private static long FindCandidateEntry(LessonCheck check, LessonMoment moment, ClusterSnapshot before) => check switch
    {
        AllCheck all => all.Of.Select(one => FindCandidateEntry(one, moment, before)).DefaultIfEmpty().Max(),
        AnyCheck any when any.Of.FirstOrDefault(one => one.Look(moment).Holds) is { } found => FindCandidateEntry(found, moment, before),
        { IsOfPicture: true } when check.Look(moment).Holds => FindLastTransitionToPassing(check, moment, before),
        _ => check.Look(moment) is { IsLasting: false } found ? found.Evidence : 0,
    };

    /// <summary>
    /// Returns a log entry at or after the candidate where the whole check passes. The entry may be later because
    /// cluster state often lags behind the event that changes it.
    /// </summary>
    private static long AdvanceUntilCheckPasses(LessonCheck check, LessonMoment moment, ClusterSnapshot before, long candidate)
    {
        if (check.RunsAgain || !check.Look(moment).Holds || PassesAt(candidate))
        {
            return candidate;
        }

        var (failing, passing) = (candidate, (long)moment.Log.Count);
        while (passing - failing > 1)
        {
            var middle = failing + ((passing - failing) / 2);
            (failing, passing) = PassesAt(middle) ? (failing, middle) : (middle, passing);
        }

        return passing;

        bool PassesAt(long number)
        {
            var since = moment.Log.Skip((int)before.EventNumber).Take((int)(number - before.EventNumber));
            return check.Look(moment.RewindTo(before.Apply([.. since]))).Holds;
        }
    }

    private static long FindLastTransitionToPassing(LessonCheck check, LessonMoment moment, ClusterSnapshot before)
    {
        var (snapshot, passes, since) = (before, check.Look(moment with { Snapshot = before }).Holds, moment.Since);
        foreach (var entry in moment.Entries)
        {
            var next = snapshot.Apply(entry);
            if (!ReferenceEquals(next.Nodes, snapshot.Nodes))
            {
                var passedBefore = passes;
                passes = check.Look(moment with { Snapshot = next }).Holds;
                since = passes && !passedBefore ? entry.Number : since;
            }

            snapshot = next;
        }

        return since;
    }
}

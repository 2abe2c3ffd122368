using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Web.UI.Course.Challenges;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Saves every attempt at a challenge, and submits an attempt only if that cannot lose a better solution.</summary>
internal sealed class GradedChallengeRecorder(StudentWork work, AssignmentItem item, HomeworkScoreCache scores)
{
    private ChallengeAnswer? _shown;

    // The submitted answer, unless it is or may be a solution.
    private ItemAnswer? _replaceable = scores.Find(item) is { IsSolved: false } ? work.Find(item.Id) : null;

    public ChallengeAnswer Initial { get; } =
        ((work.Attempts.Find(item.Id) ?? work.Find(item.Id)) as ItemAnswer.ToChallenge)?.Answer ?? ChallengeAnswer.Empty;

    /// <summary>The submitted answer, if it is not the one on the screen.</summary>
    public ChallengeAnswer? Kept => Submitted != (_shown ?? Initial) ? Submitted : null;

    public bool IsSolved { get; private set; }

    private ChallengeAnswer? Submitted => (work.Find(item.Id) as ItemAnswer.ToChallenge)?.Answer;

    public static int Measure(ChallengeAnswer answer) => answer.Moves.Length + answer.Settings.Count;

    public async Task RecordAsync(ChallengeAttempt attempt)
    {
        IsSolved = attempt.Verdict is { IsSolved: true };

        // A changed challenge can refuse a saved move. Opening the item must not delete the moves from there on.
        var isCutShort = _shown is null && attempt.Answer.Moves.Length < Initial.Moves.Length && !IsSolved;
        var (answer, isChanged) = (new ItemAnswer.ToChallenge(attempt.Answer), attempt.Answer != (_shown ?? Initial));
        _shown = attempt.Answer;
        if (isCutShort)
        {
            _replaceable = new ItemAnswer.ToChallenge(Initial);
            return;
        }

        // Only the student's own changes are recorded, because another tab may have saved a newer answer.
        if (isChanged)
        {
            var replaceable = _replaceable;
            work.Attempts.Record(item.Id, answer);
            if (Submitted != attempt.Answer)
            {
                work.Update(item.Id, saved => saved is not ItemAnswer.ToChallenge || saved == replaceable ? answer : saved);
                _replaceable = answer;
            }
        }

        if (IsSolved)
        {
            _replaceable = null;
            await SubmitUnlessWorseAsync(answer);
        }

        if (attempt.Verdict is { } verdict && Submitted == attempt.Answer)
        {
            _replaceable = verdict.IsSolved ? null : answer;
            scores.Keep(item, verdict);
        }
    }

    private async Task SubmitUnlessWorseAsync(ItemAnswer.ToChallenge solution)
    {
        await work.Saving;
        if (HasShorterAnswer())
        {
            await scores.ScoreNextAsync(item, CancellationToken.None);
        }

        if (Submitted != solution.Answer && !(HasShorterAnswer() && scores.Find(item) is { IsSolved: true }))
        {
            work.Record(item.Id, solution);
        }

        bool HasShorterAnswer() => Submitted is { } saved && Measure(saved) < Measure(solution.Answer);
    }
}

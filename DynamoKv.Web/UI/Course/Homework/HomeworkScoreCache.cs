using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Hunting;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>
/// The scores that grading gives to the current student's challenges and lessons. Practice questions are not scored,
/// because a student could then find the answers by trial and error.
/// </summary>
internal sealed class HomeworkScoreCache(HomeworkSession session, HuntGate gate)
{
    private readonly Dictionary<AssignmentItem, (string Answer, ItemScore Score)> _scores =
        new(ReferenceEqualityComparer.Instance);

    /// <summary>Returns the score of the item's current answer, or null if that answer has not been scored.</summary>
    public ItemScore? Find(AssignmentItem item) =>
        _scores.TryGetValue(item, out var known) && known.Answer == IdentifyAnswer(item) ? known.Score : null;

    /// <summary>Keeps the verdict on the item's current answer, so that the answer is not judged twice.</summary>
    public void Keep(AssignmentItem item, ChallengeVerdict verdict)
    {
        if (IdentifyAnswer(item) is { } answer)
        {
            _scores[item] = (answer, ItemScore.Of(item, verdict));
        }
    }

    /// <summary>Scores one answer that has no score. Returns false if every answer has one.</summary>
    /// <param name="only">The item to score, or null for any item.</param>
    public async Task<bool> ScoreNextAsync(AssignmentItem? only, CancellationToken cancellation)
    {
        if (session is not { Assignment: { } assignment, Work: { } work }
            || assignment.Items.FirstOrDefault(one => one.Id == (only ?? one).Id && NeedsScore(one)) is not { } item)
        {
            return false;
        }

        var (identity, answer, student) = (IdentifyAnswer(item)!, work.Find(item.Id), work.Submission.Student);
        var scorer = new AssignmentScorer(assignment, new ChallengeJudge { Yield = new TimeSlicer().YieldIfDueAsync });
        using var slot = await gate.EnterAsync(cancellation);
        var score = await Task.Run(() => scorer.ScoreAsync(item, student, answer, cancellation), cancellation);
        _scores[item] = (identity, score with { Replays = [] });
        return true;
    }

    private bool NeedsScore(AssignmentItem item) =>
        item is not AssignmentItem.OfQuestions && session.Work?.Find(item.Id) is not null && Find(item) is null;

    private string? IdentifyAnswer(AssignmentItem item) =>
        session.Work?.Find(item.Id) is { } answer ? session.Work.Identify(item.Id, answer) : null;
}

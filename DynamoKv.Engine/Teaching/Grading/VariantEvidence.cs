using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons.Acts;

namespace DynamoKv.Engine.Grading;

/// <summary>The parts of a submission that show for which variant it was made.</summary>
/// <param name="OwnKeys">The keys of the student's variants of the challenges, by item.</param>
/// <param name="ForeignKeys">Keys of other variants that the moves use. The homework page never accepts those.</param>
/// <param name="Typed">All the answers to practice questions, without spaces, punctuation or case.</param>
/// <param name="RightAnswers">How many of those answers are right in the student's variant.</param>
internal sealed record VariantEvidence(
    ImmutableArray<(string Item, Key Key)> OwnKeys, ImmutableArray<(string Item, Key Key)> ForeignKeys, string Typed, int RightAnswers)
{
    /// <summary>One wrong answer is often right in another variant by chance.</summary>
    private const int MinBorrowedAnswers = 2;

    public static VariantEvidence Collect(Assignment assignment, Submission submission)
    {
        var variant = new AssignmentVariant(assignment, submission.Student);
        var challenges = assignment.Items.OfType<AssignmentItem.OfChallenge>().ToList();
        var own = challenges.SelectMany(item => (variant.ChallengeOf(item).BreakIt?.Keys ?? []).Select(key => (item.Id, key))).ToList();
        var used =
            from item in challenges
            from request in ((submission.Answers.GetValueOrDefault(item.Id) as ItemAnswer.ToChallenge)?.Answer.Moves ?? []).OfType<LessonAct.Ask>()
            where item.Challenge.BreakIt?.Keys.Any(key => request.Key.Text.StartsWith($"{key}-", StringComparison.Ordinal)) == true
            select (item.Id, request.Key);
        var answers = assignment.Items.OfType<AssignmentItem.OfQuestions>().SelectMany(item => variant.QuestionsOf(item)
            .Zip((submission.Answers.GetValueOrDefault(item.Id) as ItemAnswer.ToQuestions)?.Typed ?? [])).ToList();
        var typed = string.Join('|', answers.Select(pair => string.Concat(pair.Second.Where(char.IsLetterOrDigit)).ToUpperInvariant()));
        return new([.. own], [.. used.Except(own)], typed, answers.Count(pair => pair.First.Check(pair.Second).IsRight));
    }

    /// <summary>Returns a note for each row, which is empty unless its work fits another student's variant.</summary>
    public static IEnumerable<string> Review(IReadOnlyList<GradeRow> rows)
    {
        var known = rows.Where(row => row.Evidence is not null).OrderByDescending(row => row.Evidence!.RightAnswers).ToList();
        var byKey = known.SelectMany(row => row.Evidence!.OwnKeys, (row, key) => (row, key)).ToLookup(pair => pair.key, pair => pair.row);
        var byAnswers = known.ToLookup(row => row.Evidence!.Typed);
        return rows.Select(row => row.Evidence switch
        {
            { } own when byAnswers[own.Typed].First() is var best && best.Evidence!.RightAnswers - own.RightAnswers >= MinBorrowedAnswers =>
                $" Other variant: the answers are those of {best.Student} ({best.File}), and fit that student's questions.",
            { ForeignKeys: [var key, ..] } => $" Other variant: the moves in {key.Item} fit "
                + $"{string.Join(" or ", byKey[key].Select(other => other.Student).Distinct().Take(3).DefaultIfEmpty("another student ID"))}.",
            _ => "",
        });
    }
}

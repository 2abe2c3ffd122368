using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Grading;

/// <summary>The parts of a submission that show for which variant it was made.</summary>
/// <param name="OwnKeys">The keys of the student's variants of the challenges, by item.</param>
/// <param name="ForeignKeys">Keys of other variants that the moves use. The homework page never accepts those.</param>
/// <param name="Answers">Every practice question of the student's variant, in order, with the student's answer.</param>
internal sealed record VariantEvidence(
    ImmutableArray<(string Item, Key Key)> OwnKeys, ImmutableArray<(string Item, Key Key)> ForeignKeys,
    ImmutableArray<(PracticeQuestion Question, string Typed, bool IsRight)> Answers)
{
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
        var answers =
            from item in assignment.Items.OfType<AssignmentItem.OfQuestions>()
            let given = (submission.Answers.GetValueOrDefault(item.Id) as ItemAnswer.ToQuestions)?.Typed ?? []
            from question in variant.QuestionsOf(item).Index()
            let typed = given.ElementAtOrDefault(question.Index) ?? ""
            select (question.Item, typed, question.Item.Check(typed).IsRight);
        return new([.. own], [.. used.Except(own)], [.. answers]);
    }

    /// <summary>Returns a note for each row, which is empty unless its work fits another student's variant.</summary>
    public static IEnumerable<string> Review(IReadOnlyList<GradeRow> rows)
    {
        var known = rows.Where(row => row.Evidence is not null).ToList();
        var byKey = known.SelectMany(row => row.Evidence!.OwnKeys, (row, key) => (row, key)).ToLookup(pair => pair.key, pair => pair.row);
        var borrowed = new BorrowedAnswerFinder(known);
        return rows.Select(row => row.Evidence switch
        {
            { } own when borrowed.Find(own) is var (source, count) =>
                $" Other variant: {count} wrong answers are right for {source.Student} ({source.File}).",
            { ForeignKeys: [var key, ..] } => $" Other variant: the moves in {key.Item} fit "
                + $"{string.Join(" or ", byKey[key].Select(other => other.Student).Distinct().Take(3).DefaultIfEmpty("another student ID"))}.",
            _ => "",
        });
    }
}

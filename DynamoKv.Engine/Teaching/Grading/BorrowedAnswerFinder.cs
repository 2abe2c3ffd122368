using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Grading;

/// <summary>
/// Finds wrong answers that are right in a classmate's variant. Some topics have few possible answers, so in a large
/// class an honest mistake usually fits several variants. A match counts only if chance cannot explain it.
/// </summary>
internal sealed class BorrowedAnswerFinder
{
    private const int MinAnswers = 2;
    private const int MaxCandidates = 3;
    private const int SampleSize = 500;

    /// <summary>The highest accepted chance that any two files of the class match this well by accident.</summary>
    private const double MaxChance = 0.01;

    private readonly IReadOnlyList<GradeRow> _rows;
    private readonly ILookup<(int Question, string Words), int> _rowsByRightAnswer;
    private readonly Dictionary<PracticeTopic, PracticeQuestion[]> _samples = [];
    private readonly Dictionary<(PracticeTopic Topic, string Typed), double> _chances = [];
    private readonly double _pairs;

    /// <param name="rows">The rows that have evidence.</param>
    public BorrowedAnswerFinder(IReadOnlyList<GradeRow> rows)
    {
        _rows = rows;
        _pairs = (double)rows.Count(row => ListWrong(row.Evidence!).Length >= MinAnswers) * (rows.Count - 1);
        _rowsByRightAnswer = (
            from row in rows.Index()
            from answer in row.Item.Evidence!.Answers.Index()
            let expected = answer.Item.Question.Answer
            from words in new[] { expected, answer.Item.IsRight ? answer.Item.Typed : expected }.Select(Normalize).Distinct()
            select (Key: (answer.Index, words), Row: row.Index)).ToLookup(entry => entry.Key, entry => entry.Row);
    }

    /// <summary>Returns the classmate's row and the number of answers that fit it, or null.</summary>
    public (GradeRow Source, int Count)? Find(VariantEvidence evidence)
    {
        // Checking every answer in every variant would be slow, so the wording selects the candidates.
        var wrong = ListWrong(evidence);
        var candidates = wrong.SelectMany(answer => _rowsByRightAnswer[(answer.Index, Normalize(answer.Typed))])
            .CountBy(row => row).OrderByDescending(hits => hits.Value).Take(MaxCandidates);
        foreach (var source in candidates.Select(hits => _rows[hits.Key]))
        {
            var fitting = wrong.Select(answer => (source.Evidence!.Answers[answer.Index].Question, answer.Typed))
                .Where(answer => answer.Question.Check(answer.Typed).IsRight).ToList();

            // Any pair of files, and any selection of the wrong answers, could have matched.
            var tries = Enumerable.Range(0, fitting.Count)
                .Aggregate(_pairs, (product, index) => product * (wrong.Length - index) / (index + 1));
            var lowestChance = tries / Math.Pow(SampleSize + 1, fitting.Count);
            if (fitting.Count >= MinAnswers && lowestChance < MaxChance && fitting.Aggregate(
                tries, (product, answer) => product * EstimateChance(answer.Question.Topic, answer.Typed)) < MaxChance)
            {
                return (source, fitting.Count);
            }
        }

        return null;
    }

    private static string Normalize(string typed) => string.Join(' ', AnswerWords.Split(typed));

    private static (int Index, string Typed)[] ListWrong(VariantEvidence evidence) =>
    [
        .. from answer in evidence.Answers.Index()
           where !answer.Item.IsRight && answer.Item.Typed.Length is > 0 and <= PracticeQuestion.MaxAnswerLength
           select (answer.Index, answer.Item.Typed),
    ];

    /// <summary>Estimates the share of a topic's questions for which an answer is right. It is never 0.</summary>
    private double EstimateChance(PracticeTopic topic, string typed)
    {
        if (!_samples.TryGetValue(topic, out var sample))
        {
            _samples[topic] = sample =
                [.. Enumerable.Range(1, SampleSize).Select(seed => PracticeQuestion.Generate(topic, (ulong)seed))];
        }

        return _chances.TryGetValue((topic, typed), out var chance)
            ? chance
            : _chances[(topic, typed)] = (sample.Count(question => question.Check(typed).IsRight) + 1.0) / (SampleSize + 1);
    }
}

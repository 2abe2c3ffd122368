namespace DynamoKv.Engine.Practice;

/// <summary>An exam-style question that can be solved on paper, with a typed answer and a worked solution.</summary>
/// <remarks>
/// Graded homework stores only the typed answers, so a topic and a seed must produce the same question in every
/// release and on every platform. Generators use integer arithmetic only, and the order of their draws must not change.
/// To ask something different, add a topic.
/// </remarks>
internal abstract class PracticeQuestion
{
    /// <summary>The length of the longest answer that is read. A longer answer is unreadable.</summary>
    public const int MaxAnswerLength = 200;

    private const int MaxAttempts = 1_000;

    public PracticeTopic Topic { get; private set; }

    public ulong Seed { get; private set; }

    /// <summary>The situation, which introduces <see cref="Facts"/>.</summary>
    public abstract string Setup { get; }

    /// <summary>The clocks, tokens or requirements, one per line.</summary>
    public abstract IReadOnlyList<string> Facts { get; }

    /// <summary>What the student must find.</summary>
    public abstract string Instruction { get; }

    /// <summary>The complete question as plain text, on several lines.</summary>
    public string Prompt => string.Join('\n', [Setup, .. Facts, Instruction]);

    /// <summary>How to type the answer. The text reveals nothing about the right answer.</summary>
    public abstract string AnswerFormat { get; }

    /// <summary>One right answer, as a student would type it.</summary>
    public abstract string Answer { get; }

    /// <summary>The worked solution, one step per entry.</summary>
    public abstract IReadOnlyList<string> Steps { get; }

    /// <summary>The picture of the worked solution.</summary>
    public abstract PracticePicture Picture { get; }

    public static PracticeQuestion Generate(PracticeTopic topic, ulong seed)
    {
        var random = new DeterministicRandom(seed).Stream(topic.Id());

        // The variant is drawn once, so that a variant whose candidates are often rejected does not become rare.
        var isHarder = random.NextInt32(2) == 1;
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (Draw(topic, random, isHarder) is { } question)
            {
                (question.Topic, question.Seed) = (topic, seed);
                return question;
            }
        }

        throw new InvalidOperationException(
            $"Seed {seed} produced no usable {topic.Id()} question in {MaxAttempts} attempts.");
    }

    /// <summary>Checks any text, and never throws.</summary>
    public PracticeVerdict Check(string? typed) =>
        typed?.Length > MaxAnswerLength
            ? new(PracticeOutcome.Unreadable, $"The answer is longer than {MaxAnswerLength} characters. {AnswerFormat}")
            : (Split(typed) is [_, ..] words ? Judge(words) : null)
                ?? new(PracticeOutcome.Unreadable, AnswerFormat);

    /// <summary>Splits an answer into the words that <see cref="Judge"/> reads.</summary>
    protected virtual string[] Split(string? typed) => AnswerWords.Split(typed);

    /// <summary>Judges the words of an answer. Returns null if they are not in the expected format.</summary>
    protected abstract PracticeVerdict? Judge(string[] words);

    protected static PracticeVerdict Right(string feedback) => new(PracticeOutcome.Right, feedback);

    protected static PracticeVerdict Wrong(string feedback) => new(PracticeOutcome.Wrong, feedback);

    // Each generator returns null for a candidate that would be trivial or have no answer.
    private static PracticeQuestion? Draw(PracticeTopic topic, DeterministicRandom random, bool isHarder) =>
        topic switch
        {
            PracticeTopic.CompareClocks => CompareClocksQuestion.Draw(random, nodeCount: isHarder ? 4 : 3),
            PracticeTopic.MergeClocks => MergeClocksQuestion.Draw(random, hasWrite: isHarder),
            PracticeTopic.PreferenceList => PreferenceListQuestion.Draw(random, hasFailure: isHarder),
            PracticeTopic.ChooseQuorums => ChooseQuorumsQuestion.Draw(random, hasMinimum: isHarder),
            PracticeTopic.KeysThatMove => KeysThatMoveQuestion.Draw(random, replicas: isHarder ? 2 : 1),
            PracticeTopic.GetsAndPuts => GetsAndPutsQuestion.Draw(random, isReplicated: !isHarder),
            PracticeTopic.CompareMerkleTrees => CompareMerkleTreesQuestion.Draw(random, showsHashes: !isHarder),
            _ => throw new ArgumentOutOfRangeException(nameof(topic), topic, "Unknown practice topic."),
        };
}

using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Engine.Lessons.Questions;

/// <summary>Varies a lesson's questions, so that one student cannot copy the answer from another.</summary>
internal static class StudentQuestions
{
    private const int MaxCandidates = 100;
    private const int MinSuffix = 100;
    private const int SuffixCount = 900;

    /// <summary>The distance at which two marks on the ring are clearly apart: about three degrees.</summary>
    private const uint ClearDistance = uint.MaxValue / 120;

    /// <summary>Returns the lesson for the student with the given seed. Seed 0 keeps the declared keys.</summary>
    public static Lesson Vary(Lesson lesson, int seed) =>
        lesson with { QuestionSeed = seed, Steps = [.. lesson.Steps.Select(step => Vary(step, seed))] };

    /// <summary>Returns true if the step's question depends on the seed.</summary>
    public static bool Varies(LessonStep step) =>
        step is LessonStep.Quiz { Ask: LiveQuestion.FirstNode question } quiz && !Names(quiz.Text, question.Key);

    /// <summary>Adds a suffix to a key, preferring one whose first replica is easy to read on the ring.</summary>
    public static Key ChooseKey(Key declared, int seed, HashRing ring)
    {
        var random = new DeterministicRandom(unchecked((ulong)seed));
        var prefix = char.IsLetterOrDigit(declared.Text[^1]) ? declared.Text + "-" : declared.Text;
        var (best, bestClearance) = (declared, 0u);
        for (var attempt = 0; attempt < MaxCandidates && bestClearance < ClearDistance; attempt++)
        {
            var text = string.Create(
                CultureInfo.InvariantCulture, $"{prefix}{MinSuffix + random.NextInt32(SuffixCount)}");
            if (Key.TryCreate(text, out var key, out _) && MeasureClearance(key, ring) is var clearance
                && clearance > bestClearance)
            {
                (best, bestClearance) = (key, clearance);
            }
        }

        return best;
    }

    private static LessonStep Vary(LessonStep step, int seed) =>
        Varies(step) && step is LessonStep.Quiz { Ask: LiveQuestion.FirstNode question } quiz
            ? quiz with { Ask = question with { Seed = seed } }
            : step;

    /// <summary>A key such as "cart" is also an ordinary word, so it counts as named only in a code span.</summary>
    private static bool Names(string text, Key key) => key.Text.All(char.IsLetter)
        ? text.Contains($"`{key}`", StringComparison.Ordinal)
        : Regex.IsMatch(text, $@"(?<!\w){Regex.Escape(key.Text)}(?!\w)");

    /// <summary>Returns the smallest gap between the key, its next token, and the tokens on either side.</summary>
    private static uint MeasureClearance(Key key, HashRing ring)
    {
        var (position, tokens) = (RingPosition.OfKey(key).Value, ring.Tokens);
        var index = tokens.TakeWhile(token => token.Position.Value < position).Count();
        var (previous, next, following) = (GetPosition(index - 1), GetPosition(index), GetPosition(index + 1));

        // With fixed partitions, the first replica is not always the owner of the next token.
        return tokens[index % tokens.Length].Node != ring.PreferenceListOf(key, 1)[0] ? 0
            : unchecked(Math.Min(Math.Min(position - previous, next - position), following - next));

        uint GetPosition(int at) => tokens[(at + tokens.Length) % tokens.Length].Position.Value;
    }
}

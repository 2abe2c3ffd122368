using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Finds what a step names in its text and question. Options and feedback are not read, because highlighting their
/// nodes would give away the answer.
/// </summary>
internal static partial class StepSubjectReader
{
    /// <param name="question">The generated question on screen, if any.</param>
    public static StageSubject Read(Lesson lesson, LessonStep step, string? question, ClusterSnapshot cluster)
    {
        string[] texts = [step.Text, (step as LessonStep.Prediction)?.Question ?? question ?? ""];
        var fragments = texts.SelectMany(text => LessonMarkup.Parse(text.ReplaceLineEndings(" "), cluster)).ToArray();
        bool Mentions(string word) => texts.Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase));

        // Values are written as code too, so a key must be one that the lesson uses or the cluster stores.
        var code = fragments.Where(fragment => fragment.IsCode).Select(fragment => fragment.Text).ToHashSet();
        var keys = lesson.Steps.SelectMany(ListKeys).Concat(cluster.Nodes.Values.SelectMany(node => node.Rows.Keys));
        return new StageSubject(
            [.. keys.Where(key => code.Contains(TextTemplate.FormatKey(key)))],
            [.. fragments.Where(fragment => fragment.Node is not null).Select(fragment => new NodeId(fragment.Text))])
        {
            Words = fragments.Where(fragment => !fragment.IsCode)
                .SelectMany(fragment => WordPattern().Matches(fragment.Text)).Select(match => match.Value)
                .ToImmutableHashSet(StringComparer.OrdinalIgnoreCase),
            HasTokens = Mentions("token") || Mentions("range"),
            HasContexts = step is LessonStep.Sandbox || Mentions("context"),
            HasIncarnations = Mentions("incarnation"),
            HasSuspicions = Mentions("suspect") || Mentions("suspicion") || Mentions("detector")
                || Mentions("failure detection"),
        };
    }

    private static IEnumerable<Key> ListKeys(LessonStep step) =>
        ((step as LessonStep.Demonstration)?.Play ?? step.Path).OfType<LessonAct.Ask>().Select(ask => ask.Key)
            .Concat(new[] { step.Shows.Key, step.Shows.Asks }.OfType<Key>());

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex WordPattern();
}

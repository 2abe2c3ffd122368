using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Tests.Lessons;

/// <summary>Later steps continue from a task's sample solution, so the task must ask for the same moves.</summary>
public sealed class TaskWordingTests
{
    // In these tasks, finding the nodes or the quorum is the exercise. Keys and values are never left open.
    private static readonly string[] OpenChoices =
    [
        "buffered-writes lose-it: A", "buffered-writes lose-it: B", "how-stale buy: W = 3",
        "n-r-w stale: C", "n-r-w stale: R = 1", "siblings-and-a-final final: C", "siblings-and-a-final final: D",
    ];

    [Fact]
    public void Every_task_names_what_its_sample_solution_uses()
    {
        var unnamed = from name in LessonFiles.Names
                      from task in LessonFiles.Load(name).Steps.OfType<LessonStep.Do>()
                      from word in FindUnnamed(task.Text, task.Good)
                      select $"{name} {task.Id}: {word}";

        Assert.Equal(OpenChoices, unnamed.Distinct().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("Crash B, then put `oil` in `pantry` through A with W = 1.", "")]
    [InlineData("Crash B, then put a value in `pantry` through A with W = 1.", "`oil`")]
    [InlineData("Put `oil` in `pantry` through A with W = 1, then crash B.", "`oil`")]
    [InlineData("Crash B, then put `oil` in any cart.", "`pantry`; A; W = 1")]
    public void A_missing_or_misplaced_word_is_found(string text, string expected)
    {
        LessonAct[] sample =
        [
            new LessonAct.Act(new CrashAction(new NodeId("B"), CrashLoss.Memory)),
            new LessonAct.Ask(LessonAct.Student, OperationKind.Put, Key.Of("pantry"))
            {
                Value = "oil", Via = new NodeId("A"), Options = new(Write: 1),
            },
        ];

        Assert.Equal(expected, string.Join("; ", FindUnnamed(text, sample)));
    }

    /// <summary>Values and the targets of actions must be named in order. Settings can be named anywhere.</summary>
    private static List<string> FindUnnamed(string text, IReadOnlyList<LessonAct> sample)
    {
        List<string> unnamed = [];
        var position = 0;
        foreach (var word in sample.Select(GetSubject).OfType<string>())
        {
            if (Find(word, text, position) is { Success: true } match)
            {
                position = match.Index + match.Length;
            }
            else
            {
                unnamed.Add(word);
            }
        }

        unnamed.AddRange(sample.SelectMany(GetSettings).OfType<string>().Where(word => !Find(word, text, 0).Success));
        return unnamed;
    }

    private static Match Find(string word, string text, int start) =>
        new Regex($@"(?<!\w){Regex.Escape(word)}(?!\w)").Match(text, start);

    private static string? GetSubject(LessonAct act) => act switch
    {
        LessonAct.Ask { Kind: OperationKind.Put } put => $"`{put.Value}`",
        LessonAct.Act { Action: CrashAction crash } => crash.Node.Value,
        LessonAct.Act { Action: RestartAction restart } => restart.Node.Value,
        LessonAct.Act { Action: PauseAction pause } => pause.Node.Value,
        LessonAct.Act { Action: ResumeAction resume } => resume.Node.Value,
        LessonAct.Act { Action: StartNodeAction start } => start.Node.Value,
        _ => null,
    };

    private static IEnumerable<string?> GetSettings(LessonAct act) => act switch
    {
        LessonAct.Ask ask =>
        [
            $"`{ask.Key.Text}`",
            ask.Via?.Value,
            ask.Options.Read is { } read ? FormattableString.Invariant($"R = {read}") : null,
            ask.Options.Write is { } write ? FormattableString.Invariant($"W = {write}") : null,
        ],
        LessonAct.Act { Action: CommandAction { Command: NodeCommand.ExchangeWith exchange } command } =>
            [command.Node.Value, exchange.Target.Value],
        _ => [],
    };
}

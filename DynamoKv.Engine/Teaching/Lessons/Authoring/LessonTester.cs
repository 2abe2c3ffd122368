using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;
using static System.FormattableString;

namespace DynamoKv.Engine.Lessons.Authoring;

/// <summary>Plays a lesson's solutions and mistakes, and collects every check that has the wrong result.</summary>
internal sealed class LessonTester
{
    /// <summary>The most events of one test. Each mistake plays the lesson again from its start.</summary>
    public const long MaxEvents = 2_000_000;

    private readonly List<LessonProblem> _problems = [];
    private readonly Lesson _lesson;
    private readonly LessonWorkLimit _work;
    private int _index;

    private LessonTester(Lesson lesson, LessonWorkLimit work) => (_lesson, _work) = (lesson, work);

    private LessonStep Step => _lesson.Steps[_index];

    /// <exception cref="OperationCanceledException">The test was canceled.</exception>
    public static LessonTestResult Run(Lesson lesson, CancellationToken cancellation, long maxEvents = MaxEvents)
    {
        var tester = new LessonTester(lesson, new LessonWorkLimit(maxEvents, cancellation));
        var isPlayable = false;
        try
        {
            isPlayable = tester.TestSteps();
        }
        catch (OperationCanceledException) when (tester._work.IsExceeded)
        {
            tester.Add("", Invariant($"The test takes at most {maxEvents:N0} events."),
                "It reached that limit in this step. Shorten the waits, lower the workload's rate, or list fewer mistakes.");
        }

        return new([.. tester._problems], isPlayable);
    }

    // A key or a node may begin the condition, so it follows a colon instead of being capitalized.
    private static string Expect(string rule, LessonCheck check) => $"{rule}: {check.Words}.";

    // A request that failed is the usual reason for an unexpected state.
    private static string Observe(LessonCheck check, LessonMoment moment)
    {
        var seen = check.Observe(moment);
        var failures = RequestDescriber.DescribeFailures(moment).Where(failure => !seen.Contains(failure, StringComparison.Ordinal));
        return string.Join(' ', failures.Distinct().Prepend(seen));
    }

    private bool TestSteps()
    {
        using var player = new LessonPlayer(_lesson) { Work = _work };
        for (_index = 0; _index < _lesson.Steps.Length; _index++)
        {
            var start = player.Look(player.Head);
            if (!Step.Needs.Look(start).Holds)
            {
                Add("needs", Expect("The 'needs' check passes at the start", Step.Needs), Step.Needs.Observe(start));
            }

            if (!TestStep(player, start))
            {
                return false;
            }

            TestFocus(player.Look(player.Head));
        }

        return true;
    }

    private bool TestStep(LessonPlayer player, LessonMoment start)
    {
        switch (Step)
        {
            case LessonStep.Demonstration hook:
                return TryPlay(player, hook.Script, "play");
            case LessonStep.Prediction prediction:
                return TestOutcome(player, start, prediction.Holds, "holds", "reveal");
            case LessonStep.Do task:
                var isPlayable = TestOutcome(player, start, task.Check, "check", "good");
                foreach (var (number, mistake) in task.Mistakes.Index())
                {
                    TestMistake(task, mistake, Invariant($"mistakes.{number}"));
                }

                return isPlayable;
            case LessonStep.Quiz quiz when quiz.Ask.Ask(start) is var asked && asked?.Options.Count(option => option.IsRight) != 1:
                Add("ask", "The run provides a question with exactly one right answer.", asked is null
                    ? "No question can be generated from the state of the run at this step."
                    : $"The question has no single right answer: {asked.Text}");
                return true;
            default:
                return true;
        }
    }

    private bool TestOutcome(LessonPlayer player, LessonMoment start, LessonCheck check, string field, string actions)
    {
        if (check.Look(start).Holds)
        {
            Add(field, expected: null,
                $"The '{field}' check proves nothing yet, because it is already true before '{actions}'. "
                + $"{check.Observe(start)} Check something that the '{actions}' actions change, "
                + $"or move the earlier action that makes it true into '{actions}'.");
        }

        if (!TryPlay(player, Step.Path, actions))
        {
            return false;
        }

        if (player.Look(start.Since) is var end && !check.Look(end).Holds)
        {
            _problems.Add(new(new(_index, field), Expect($"After '{actions}'", check), Observe(check, end), IsAfterAnswer: true));
        }

        return true;
    }

    private void TestMistake(LessonStep.Do task, LessonMistake mistake, string path)
    {
        using var player = new LessonPlayer(_lesson) { Work = _work };
        foreach (var earlier in _lesson.Steps.Take(_index))
        {
            player.Play(earlier);
        }

        var since = player.Head;
        if (!TryPlay(player, mistake.Path, $"{path}.path"))
        {
            return;
        }

        var moment = player.Look(since);
        if (task.Check.Look(moment).Holds)
        {
            Add($"{path}.path", "The mistake fails the task's 'check'.", $"It passes. {task.Check.Observe(moment)}");
        }
        else if (task.Explain(moment) is var feedback && feedback != mistake.Says)
        {
            Add($"{path}.when", Expect("The mistake gets its own feedback, because its 'when' check passes", mistake.When),
                mistake.When.Look(moment).Holds ? $"Another mistake takes priority: {feedback}" : Observe(mistake.When, moment));
        }
    }

    private bool TryPlay(LessonPlayer player, ImmutableArray<LessonAct> actions, string path)
    {
        foreach (var (number, action) in actions.Index())
        {
            string? failure;
            try
            {
                player.Play([action]);
                failure = player.Run.StopReason is null ? null
                    : Invariant($"The run stopped, because it is too large. A lesson can have {LessonPlayer.MaxLogEntries:N0} events.");
            }
            catch (Exception exception) when (exception is ArgumentException or OverflowException)
            {
                failure = exception.Message.Split(" (Parameter")[0];
            }

            if (failure is not null)
            {
                Add(Invariant($"{path}.{number}"), $"This action can be played: {action.Words}.", failure);
                return false;
            }
        }

        return true;
    }

    private void TestFocus(LessonMoment moment)
    {
        var (focus, nodes) = (Step.Shows, moment.Snapshot.Nodes);
        if (focus.Key is { } key && !nodes.Values.Any(node => node.Rows.ContainsKey(key)))
        {
            Add("shows", $"A node holds the key {key}, which the step shows.", "No node holds that key at this step.");
        }

        foreach (var node in new[] { focus.Node, focus.With }.OfType<NodeId>().Where(node => !nodes.ContainsKey(node)))
        {
            Add("shows", $"The cluster has the node {node}, which the step shows.", $"Its nodes are {string.Join(", ", nodes.Keys)}.");
        }
    }

    private void Add(string path, string? expected, string happened) =>
        _problems.Add(new(new(_index, path), expected, happened));
}

// Checks that every lesson can be completed and that each listed mistake gets its explanation.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonTrialTests
{
    public static TheoryData<string> LessonNames => LessonFiles.Names.SlowExcept("n-r-w");

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Lesson_parses_and_its_id_matches_the_file_name(string name)
    {
        var reading = LessonFiles.Parse(LessonFiles.ReadText(name));

        ProblemAssert.None(reading.Problems.Select(problem => $"{name}.yaml: {problem}"));
        Assert.Equal(name, reading.Lesson!.Id);
        Assert.NotEmpty(reading.Lesson.Paper);
    }

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Each_lesson_accepts_its_solution_and_explains_each_mistake(string name) =>
        ProblemAssert.None(
            LessonTrial.FindProblems(LessonFiles.Load(name), TestContext.Current.CancellationToken)
            .Select(problem => $"{name}.yaml: {problem}"));

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Each_step_allows_the_actions_in_its_solution_and_mistakes(string name) =>
        ProblemAssert.None(LessonFiles.Load(name).Steps.OfType<LessonStep.Do>().SelectMany(task => task.Good.Concat(task.Mistakes.SelectMany(mistake => mistake.Path))
            .Where(action => !GetActionKinds(action).Any(task.Allow.Contains) && action is not LessonAct.Wait)
            .Select(action => $"{name}.yaml: the step {task.Id} does not allow '{action.Words}'.")));

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Step_that_compares_two_nodes_focuses_on_those_nodes(string name)
    {
        var lesson = LessonFiles.Load(name);
        ProblemAssert.None(lesson.Steps.Select((step, index) => (step, Shown: lesson.FocusAt(index), Pair: GetComparedNodes(step)))
            .Where(one => one.Pair is { } pair && (one.Shown.Node, one.Shown.With) != pair)
            .Select(one => $"{name}.yaml: the step {one.step.Id} compares {one.Pair}, and shows {one.Shown.Node} and {one.Shown.With}."));
    }

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Each_lesson_follows_every_rule_of_style(string name) =>
        ProblemAssert.None(LessonStyle.Review(LessonFiles.Load(name)).Select(advice => $"{name}.yaml: {advice}"));

    [Theory]
    [InlineData("key: \"cart:yuo\", node: C, with: B", "save:", "key cart:yuo,", "No node holds")]
    [InlineData("key: \"cart:you\", node: C, with: X", "save:", " X,", "A, B, C, D, E")]
    public void Reports_a_view_that_does_not_match_the_run(string wrong, params string[] parts)
    {
        var text = SampleLesson.Text.Replace("key: \"cart:you\", node: C, with: B", wrong, StringComparison.Ordinal);

        MessageAssert.ContainsInOrder(Assert.Single(
            LessonTrial.FindProblems(LessonFiles.Parse(text).Lesson!, TestContext.Current.CancellationToken)),
            parts);
    }

    [Fact]
    public void The_first_sandbox_suggestion_behaves_as_described()
    {
        var lesson = LessonFiles.Load("two-calls");
        var sandbox = lesson.Steps.OfType<LessonStep.Sandbox>().Single();
        MessageAssert.ContainsInOrder(sandbox.Ideas[0], "Crash C", "W = 3");
        using var player = LessonPlayer.At(lesson, lesson.Steps.Length);
        var cart = Key.Of("cart:you");

        player.Play([
            new LessonAct.Act(new CrashAction(new NodeId("C"), CrashLoss.Memory)),
            new LessonAct.Ask(LessonAct.Student, OperationKind.Put, cart) { Value = "tea", Options = new RequestOptions(Write: 3) },
        ]);

        var put = player.Look(player.Head).Snapshot.Operations.Last(operation => operation.Key == cart);
        var saved = Assert.IsType<ClientResponse.Written>(put.Response).Replicas;
        Assert.Equal(3, saved.Succeeded.Length);
        Assert.Equal(new NodeId("C"), Assert.Single(saved.Hinted).Intended);
    }

    [Fact]
    public void Reports_a_step_whose_precondition_is_not_met()
    {
        var text = SampleLesson.Text.Replace(
            "needs: { see: node, node: C, is: up }",
            "needs: { see: trees, left: A, right: C, keys: 2 }", StringComparison.Ordinal);

        MessageAssert.ContainsInOrder(Assert.Single(
            LessonTrial.FindProblems(LessonFiles.Parse(text).Lesson!, TestContext.Current.CancellationToken)),
            "save:", "'needs'", "A and C", "2 keys");
    }

    private static (NodeId?, NodeId?)? GetComparedNodes(LessonStep step) => step.Path.OfType<LessonAct.Act>().Select(action => action.Action).OfType<CommandAction>()
        .Select(
            order =>
                (order.Node,
                    With: order.Command switch
                    {
                        NodeCommand.ExchangeWith exchange =>
                        exchange.Target,
                        NodeCommand.Compare compare => compare.Target,
                        _ => (NodeId?)null
                    }))
        .Where(pair => pair.With is not null).Select(pair => ((NodeId?, NodeId?)?)(pair.Node, pair.With)).FirstOrDefault();

    private static ImmutableArray<ActKind> GetActionKinds(LessonAct action) => action switch
    {
        LessonAct.Ask request => [ActKinds.Of(request.Kind)],
        LessonAct.Act done => ActKinds.Of(done.Action),
        _ => [],
    };
}

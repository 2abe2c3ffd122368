using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Lessons;

/// <summary>Tests what an author is told about a lesson: problems, advice and lines to copy.</summary>
public sealed class LessonAuthoringTests
{
    private const string Head = """
        dynamokv_lesson: 1
        id: seat
        number: 20
        title: Seat
        summary: Two agents sell one seat.
        scenario: { dynamokv: 1, name: seat, until: 1h, settle: 0, cluster: { ring: { tokens: 4 }, quorum: { sloppy: false } } }
        steps:

        """;

    private const string Sales = Head + """
          - { kind: hook, id: cut, title: Cut, play: [ { get: { key: "seat:12A", as: omar } }, { partition: { groups: [[A, B, C, D], [E]] }, id: split } ] }
          - kind: bet
            id: both
            title: Two sales
            question: What is stored?
            options: [ { text: Both, right: true }, { text: One } ]
            reveal:
              - put: { key: "seat:12A", value: Ines, as: ines }
              - put: { key: "seat:12A", value: Omar, as: omar, via: E }
            holds: { see: siblings, key: "seat:12A", count: 2 }
          - kind: do
            id: read
            title: Read
            allow: [get]
            check: { see: answered, op: get, versions: 2 }
            good: [ { get: { key: "seat:12A" } } ]
        """;

    [Fact]
    public void Every_problem_has_its_line_and_what_happened()
    {
        var problems = Test(Sales).Problems;

        Assert.Equal([17, 22], problems.Select(problem => new LessonSource(Sales).Locate(problem.Place).Line));
        Assert.Equal("After 'reveal': seat:12A has 2 live versions.", problems[0].Expected);
        Assert.Equal(
            "seat:12A has 1 live version: 'Ines'. The put of 'Omar' under seat:12A through E timed out.", problems[0].Happened);
        Assert.Equal("The get of seat:12A through A returned 'Ines'.", problems[1].Happened);
        Assert.Empty(Test(Sales.Replace("via: E", "via: B", StringComparison.Ordinal)).Problems);
    }

    [Theory]
    [InlineData("holds", "reveal",
        "kind: bet, question: Where, options: [ { text: Here, right: true }, { text: There } ]")]
    [InlineData("check", "good", "kind: do, allow: [get]")]
    public void A_check_that_is_true_too_early_is_reported_with_what_to_change(
        string field, string actions, string step)
    {
        var problems = Test(Head + $$"""
              - { kind: hook, id: sell, title: Sell, play: [ { put: { key: seat, value: Ines } }, { wait: 1s } ] }
              - { {{step}}, id: early, title: Early,
                  {{actions}}: [ { get: { key: seat } } ], {{field}}: { see: siblings, key: seat, count: 1 } }
            """).Problems;

        Assert.Equal(
            $"The '{field}' check proves nothing yet, because it is already true before '{actions}'. "
            + $"seat has 1 live version: 'Ines'. Check something that the '{actions}' actions change, "
            + $"or move the earlier action that makes it true into '{actions}'.",
            Assert.Single(problems).ToString());
    }

    [Fact]
    public void A_rejected_action_ends_the_test_at_its_line()
    {
        var text = Sales.Replace("via: E", "via: Z", StringComparison.Ordinal);

        var result = Test(text);

        Assert.False(result.IsPlayable);
        Assert.Equal(16, new LessonSource(text).Locate(Assert.Single(result.Problems).Place).Line);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(8, 0)]
    [InlineData(9, 1)]
    [InlineData(17, 1)]
    [InlineData(99, 2)]
    public void A_line_belongs_to_the_last_step_that_begins_before_it(int line, int step) =>
        Assert.Equal(step, new LessonSource(Sales).FindStep(line));

    [Fact]
    [Limit("Automated lesson test")]
    public void A_test_stops_at_its_limit_of_events()
    {
        var result = LessonTester.Run(SampleLesson.Lesson, TestContext.Current.CancellationToken, maxEvents: 20);

        Assert.False(result.IsPlayable);
        Assert.Contains("at most 20 events", Assert.Single(result.Problems).Expected, StringComparison.Ordinal);
    }

    [Fact]
    public void A_canceled_test_has_no_result() =>
        Assert.Throws<OperationCanceledException>(() => LessonTester.Run(SampleLesson.Lesson, new CancellationToken(canceled: true)));

    [Fact]
    public void The_first_lesson_has_two_steps_and_passes_with_advice()
    {
        var lesson = Parse(LessonSnippets.FirstLesson);

        Assert.Equal(2, lesson.Steps.Length);
        Assert.Empty(LessonTrial.FindProblems(lesson, TestContext.Current.CancellationToken));
        MessageAssert.ContainsInOrder(string.Join(' ', LessonStyle.Review(lesson)), "'do'", "'point'", "'sandbox'");
    }

    [Theory]
    [InlineData("node: C, with: B", "node: C, with: E", "shows E, but")]
    [InlineData("key: \"cart:you\", node: C, with: B", "asks: \"cart:yuo\"", "shows cart:yuo, but")]
    [InlineData(", paper: [\"4.3\"]", "", "section of the Dynamo paper")]
    [InlineData("steps:\n", "steps:\n  - { kind: sandbox, id: zero, title: x }\n", "Start with a 'hook'")]
    [InlineData("  - { kind: point", "  - { kind: recap, id: x, title: x, terms: [] }\n  - { kind: point", "'recap' step the last")]
    [InlineData(", says: \"Too few.\"", "", "Explain each option")]
    public void A_rule_of_style_is_only_advice(string original, string replacement, string advice)
    {
        var lesson = Parse(SampleLesson.Text.ReplaceLineEndings("\n").Replace(original, replacement, StringComparison.Ordinal));

        Assert.Empty(LessonTrial.FindProblems(lesson, TestContext.Current.CancellationToken));
        Assert.Contains(advice, Assert.Single(LessonStyle.Review(lesson)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_action_has_a_line_that_parses()
    {
        Assert.Equal(LessonSnippets.ActionSummaries.Keys.Order(), LessonSnippets.Actions.Select(action => action.Name).Order());
        Assert.All(LessonSnippets.Actions, action => Parse($"{Head}  - {{ kind: hook, id: a, title: A, play: [ {action.Line} ] }}"));
    }

    [Fact]
    public void Every_check_has_a_line_and_says_what_it_sees()
    {
        Assert.Equal(LessonSnippets.CheckSummaries.Keys.Order(), LessonSnippets.Checks.Select(check => check.Name).Order());
        using var player = LessonPlayer.At(SampleLesson.Lesson, 3);
        Assert.All(LessonSnippets.Checks, snippet =>
        {
            var check = Parse($"{Head}  - {{ kind: hook, id: a, title: A, needs: {snippet.Line} }}").Steps[0].Needs;
            Assert.All([0, player.Head], since => Assert.Matches(@"^(?!The check (passes|fails)).+\.$", check.Observe(player.Look(since))));
        });
    }

    private static LessonTestResult Test(string text) => LessonTester.Run(Parse(text), TestContext.Current.CancellationToken);

    private static Lesson Parse(string text)
    {
        var reading = LessonFiles.Parse(text);
        ProblemAssert.None(reading.Problems.Select(problem => problem.ToString()));
        return reading.Lesson!;
    }
}

// Tests how time passes on the lesson page: in scripted steps, in tasks, and when the student moves between steps.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonTimeTests : LessonPageTestBase
{
    private const string LessonFile = """
        dynamokv_lesson: 1
        id: timed
        number: 1
        title: "Time"
        summary: "Tests time."
        scenario: { dynamokv: 1, name: timed, until: 1h, settle: 0 }
        captions: [ { on: { event: node.crashed }, says: "A node has crashed." } ]
        steps:
          - kind: hook
            id: first
            title: "First"
            text: "You write tea."
            shows: { key: cart, tokens: false }
            play: [ { wait: 1s }, { put: { key: cart, value: tea } } ]
          - kind: bet
            id: predict
            title: "Predict"
            text: "Ann writes jam."
            question: "Does the write succeed?"
            options:
              - { text: "No", says: "Nothing is down." }
              - { text: "Maybe", says: "It is certain." }
              - { text: "Yes", right: true, says: "All replicas are up." }
            shows: { asks: other }
            reveal: [ { put: { key: other, value: jam, as: ann } }, { wait: 1s } ]
            holds: { see: answered, op: put, key: other }
          - { kind: question, id: ask, title: "Ask", text: "Think.", ask: { about: first_node, key: third } }
          - kind: do
            id: replace
            title: "Replace"
            text: "Replace the value."
            shows: { key: cart }
            allow: [get, put]
            check: { see: all, of: [ { see: answered, op: put, key: cart }, { see: siblings, key: cart, count: 1 } ] }
            good: [ { put: { key: cart, value: milk } }, { wait: 500ms } ]
            otherwise: "Write to the cart."
            mistakes: [ { when: { see: answered, op: get }, says: "That was a read.", path: [ { get: { key: cart } } ] } ]
          - kind: do
            id: race
            title: "Race"
            text: "Write, read and wait."
            allow: [get, put]
            check: { see: answered, op: get, key: never }
            good: [ { put: { key: cart, value: ham, w: 1 } }, { get: { key: never } }, { wait: 7s } ]
            otherwise: "Read."
            mistakes: [ { when: { see: answered, op: put }, says: "Now read.", path: [ { put: { key: cart, value: ham } } ] } ]
          - { kind: hook, id: later, title: "Later", text: "Time passes.", play: [ { put: { key: cart, value: egg } }, { wait: 5s } ] }
          - { kind: hook, id: crash, title: "Crash", text: "E crashes.", play: [ { crash: { node: E, lose: memory } }, { wait: 1s } ] }
          - { kind: point, id: paper, title: "Paper", paper: ["4.3"], text: "Replication." }
          - { kind: sandbox, id: free, title: "Free", text: "Try it." }
          - kind: recap
            id: recap
            title: "Recap"
            text: "You learned a term."
            terms: [ { term: "Replica", means: "A copy." } ]
            sources: [ "The Dynamo paper" ]
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-lesson-time-");
    private IRenderedComponent<Routes> _page = null!;
    private Lesson _lesson = null!;

    private IClusterSession Run => Assert.Single(Harness.Runs.All, run => run.Name != "main");

    private bool IsSettled => _page.Find(".lesson").GetAttribute("data-settled") == "true";

    private string Feedback => _page.Find(".told").TextContent;

    private ViewContext Picture => _page.FindComponent<ViewPane>().Instance.Context;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        var file = Path.Combine(_folder.CreateSubdirectory("lessons").FullName, "timed.yaml");
        await File.WriteAllTextAsync(file, LessonFile, TestContext.Current.CancellationToken);
        var library = new LessonLibrary(_folder.FullName, BuiltInScenarios.Default);
        Assert.Empty(library.Find("timed")!.ParseResult.Problems);
        _lesson = library.Find("timed")!.Lesson!;
        BunitContext.Services.AddSingleton(library);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Slow]
    [Fact]
    public void A_watch_step_plays_to_the_end_of_its_script_and_stays_there()
    {
        _page = Open("/lessons/timed", ".lesson");
        Assert.False(IsSettled);
        Assert.Equal(Instant.Zero, Picture.Now);

        PlayUntilSettled();
        AdvanceTicks(30);

        AssertShowsStartOf("predict");
    }

    [Slow]
    [Fact]
    public void Replay_and_the_slider_move_within_the_step_without_changing_the_run()
    {
        OpenAt("first");

        Click(LessonText.ReplayStep);
        Assert.Equal((false, Instant.Zero), (IsSettled, Picture.Now));
        _page.Interact(it => it.Find(".lesson-timeline input").Input("50"));
        Assert.Equal((true, Instant.Zero + (Run.Now.SinceStart / 2)), (IsSettled, Picture.Now));
        Click(LessonText.Skip);

        AssertShowsStartOf("predict");
    }

    [Slow]
    [Fact]
    public void A_prediction_is_still_until_it_is_answered_and_is_explained_after_its_outcome()
    {
        OpenAt("first");
        var run = Run;
        Click(LessonText.Next);
        AssertShowsStartOf("predict");
        Assert.True(Picture.Selection.IsKeyHiddenForPrediction);

        _page.Interact(it => it.Find("#bet-option-0").Click());
        Assert.Equal((LessonText.Revealing, true), (Feedback.Trim(), IsDisabled(LessonText.Next)));
        PlayUntilSettled();

        AssertShowsStartOf("ask");
        Assert.Same(run, Run);
        Assert.False(Picture.Selection.IsKeyHiddenForPrediction || IsDisabled(LessonText.Next));
        Assert.Equal(["bet-option-0", "bet-option-2"], _page.FindAll(".option").Select(option => option.Id));
        Assert.Matches("(?s)Nothing is down.*All replicas are up", Feedback);
    }

    [Fact]
    public void Views_receive_the_client_names_and_the_inherited_stage_options()
    {
        OpenAt("ask");

        Assert.Equal(["ann", "client"], Picture.Stage!.ClientNames.Values.Order(StringComparer.Ordinal));
        Assert.False(Picture.Stage.ShowsTokens);
    }

    [Slow]
    [Fact]
    public void A_wrong_answer_to_a_question_asks_for_another_answer()
    {
        OpenAt("ask");
        var options = _page.FindComponent<PredictionForm>().Instance.Prediction.Options;

        _page.Interact(it => it.FindAll(".option")[options.IndexOf(options.First(option => !option.IsRight))].Click());

        Assert.Contains(LessonText.TryAgain, Feedback, StringComparison.Ordinal);
        Assert.Equal(options.Length, _page.FindAll(".option").Count);
    }

    [Slow]
    [Fact]
    public void The_form_sends_the_context_that_a_scripted_request_received()
    {
        OpenAt("replace");
        Assert.Equal("cart", _page.Find("#request-key").GetAttribute("value"));

        Put("milk");
        Assert.DoesNotContain(LessonText.Done, Feedback, StringComparison.Ordinal);
        PlayUntilSettled();

        Assert.Contains(LessonText.Done, Feedback, StringComparison.Ordinal);
        AssertShowsStartOf("race");
    }

    [Slow]
    [Fact]
    public void Returning_to_a_solved_task_shows_the_value_that_the_student_wrote()
    {
        OpenAt("replace");
        Put("quince");
        PlayUntilSettled();

        Click(LessonText.Next);
        Click(LessonText.Back);

        Assert.Contains("quince", _page.Find(".pane").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void The_feedback_on_a_failed_check_disappears_when_the_student_acts_again()
    {
        OpenAt("replace");
        Click(LessonText.Check);
        Assert.Contains("Write to the cart.", Feedback, StringComparison.Ordinal);

        Click(RequestText.Get);

        Assert.Empty(Feedback.Trim());
    }

    [Fact]
    public void A_task_shows_only_the_controls_that_it_allows()
    {
        OpenAt("replace");

        Assert.Equal([RequestText.Get, RequestText.Put], _page.FindAll(".lesson-tools button").Select(button => button.TextContent));
        Assert.Empty(_page.FindAll(".lesson-tools select"));
    }

    [Slow]
    [Fact]
    public void Time_stops_after_the_remaining_messages_of_a_request_have_arrived()
    {
        OpenAt("free");
        Put("milk");
        PlayUntilSettled();
        var stoppedAt = Run.Now;

        AdvanceTicks(30);

        Assert.Equal(stoppedAt, Run.Now);
        Assert.DoesNotContain(Picture.Snapshot.InFlight.Values, message => message.Message.About == Run.Controls!.LatestRequest);
    }

    [Slow]
    [Fact]
    public void Messages_stay_in_flight_if_the_solution_races_them_until_the_student_advances_time()
    {
        OpenAt("race");
        _page.Interact(it => it.Find(".lesson-tools select").Change("1"));
        Put("ham");
        PlayUntilSettled();
        Assert.Contains(Picture.Snapshot.InFlight.Values, message => message.Message.About == Run.Controls!.LatestRequest);
        var before = Run.Now;

        Click(LessonText.AdvanceTime);
        PlayUntilSettled();

        Assert.Equal(before + TimeSpan.FromSeconds(7), Picture.Now);
    }

    [Slow]
    [Fact]
    public void The_next_step_starts_from_the_reference_run_whatever_the_student_wrote()
    {
        OpenAt("replace");
        Put("soda");
        PlayUntilSettled();

        Click(LessonText.Next);

        AssertShowsStartOf("race");
        var values = Picture.Snapshot.Nodes.Values.SelectMany(node => node.Rows.Values).SelectMany(row => row.Siblings);
        Assert.Equal(["jam", "milk"], values.Select(value => value.ValueAsText()).Distinct().Order(StringComparer.Ordinal));
    }

    [Slow]
    [Fact]
    public void Going_back_showing_a_solution_and_returning_keeps_the_state_of_the_later_step()
    {
        OpenAt("later", LessonProgress.Begin.Marks.SetItem("race", new StepMark(Tries: LessonProgress.TriesBeforeShow)));
        Click(LessonText.Back);
        AssertShowsStartOf("race");

        Click(LessonText.ShowMe);
        Click(LessonText.Next);
        PlayUntilSettled();

        AssertShowsStartOf("crash");
    }

    [Fact]
    public void A_completed_task_can_be_repeated_and_stays_completed()
    {
        OpenAt("replace", LessonProgress.Begin.Marks.SetItem("replace", new StepMark(IsPassed: true)));
        AssertShowsStartOf("race");
        Assert.Empty(_page.FindAll("#request-key"));

        Click(LessonText.RestartStep);

        AssertShowsStartOf("replace");
        Assert.Equal((1, false), (_page.FindAll("#request-key").Count, IsDisabled(LessonText.Next)));
    }

    [Slow]
    [Fact]
    public async Task Reloading_an_unfinished_step_keeps_the_students_run()
    {
        var browser = OpenAt("free");
        Put("milk");
        PlayUntilSettled();
        var (run, now) = (Run, Picture.Now);
        var key = SavedLessonState.GetStorageKey("timed");

        browser.Setup<string?>("readKept", key).SetResult((string)browser.Invocations["keepAs"].Last(call => key.Equals(call.Arguments[0])).Arguments[1]!);
        await BunitContext.DisposeComponentsAsync();
        _page = Open("/lessons/timed", ".lesson");

        Assert.Equal((run, now), (Run, Picture.Now));
    }

    [Theory]
    [InlineData("crash", true)]
    [SlowData("later", false)]
    [SlowData("paper", false)]
    public void A_caption_describes_only_a_recent_event_of_the_current_step(string step, bool hasCaption)
    {
        OpenAt(step);

        Assert.Equal(hasCaption, _page.Find(".lesson-caption").TextContent.Trim().Length > 0);
    }

    [Fact]
    public void The_recap_lists_terms_and_sources()
    {
        OpenAt("recap");

        Assert.Equal(["Replica", "A copy.", "The Dynamo paper"], _page.FindAll(".terms dt, .terms dd, .sources li").Select(item => item.TextContent));
        Assert.Equal(
            ["challenges", "practice", "lessons"],
            _page.FindAll(".lesson-way a").Select(link => link.GetAttribute("href")));
    }

    private BunitJSModuleInterop OpenAt(string step, ImmutableSortedDictionary<string, StepMark>? marks = null)
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        var progress = new LessonProgress(IndexOf(step), IndexOf(step), marks ?? LessonProgress.Begin.Marks);
        browser.Setup<string?>("readKept", SavedLessonState.GetStorageKey("timed"))
            .SetResult(new SavedLessonState(progress, null, 0).Serialize());
        _page = Open("/lessons/timed", ".lesson");
        Assert.True(IsSettled);
        return browser;
    }

    private int IndexOf(string step) => _lesson.Steps.IndexOf(_lesson.Steps.Single(candidate => candidate.Id == step));

    private void AssertShowsStartOf(string step)
    {
        using var reference = LessonPlayer.At(_lesson, IndexOf(step));
        Assert.Equal((reference.Head, reference.Run.Now), (Picture.Cursor, Picture.Now));
        Assert.Equal((reference.Head, reference.Run.Now), (Run.LastEvent, Run.Now));
    }

    private void PlayUntilSettled()
    {
        for (var tick = 0; tick < 2_000 && !SpinWait.SpinUntil(() => IsSettled, TimeSpan.FromMilliseconds(10)); tick++)
        {
            Harness.Time.Advance(TimeSpan.FromMilliseconds(300));
        }

        Assert.True(IsSettled);
    }

    private void Put(string value)
    {
        _page.Interact(it => it.Find("#request-value").Input(value));
        Click(RequestText.Put);
    }

    private void Click(string name) => _page.Interact(_ => FindButton(name).Click());

    private bool IsDisabled(string name) => FindButton(name).HasAttribute("disabled");

    private AngleSharp.Dom.IElement FindButton(string name) =>
        _page.FindAll(".lesson-pane button, .lesson-timeline button").Single(button => button.TextContent.Trim() == name);
}

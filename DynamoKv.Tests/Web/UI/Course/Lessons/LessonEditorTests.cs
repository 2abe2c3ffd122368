using Bunit;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Scenarios;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons.Editing;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Layout;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Tests the editor's preview, its automatic test, and the way to the player and back.</summary>
public sealed class LessonEditorTests : LessonPageTestBase
{
    private const string Preview = ".lesson-preview .lesson";

    private static readonly string Failing = LessonSnippets.FirstLesson.Replace("[A, C, E]", "[A, B]", StringComparison.Ordinal);

    private IRenderedComponent<Routes> _page = null!;
    private string _text = LessonSnippets.FirstLesson;

    private TextEditor Editor => _page.FindComponent<TextEditor>().Instance;

    private string Picture => _page.Find(".lesson-stage").TextContent;

    [Fact]
    public async Task The_player_follows_the_cursor_and_shows_a_prediction_before_and_after_its_answer()
    {
        _page = Open("/lessons/edit", $"{Preview}[data-step=look]");

        await MoveToAsync("question:");
        Assert.Equal("copies", _page.Find(Preview).GetAttribute("data-step"));
        Assert.DoesNotContain("bread", Picture, StringComparison.Ordinal);

        await ClickAsync(LessonEditorText.Answered);
        _page.WaitForAssertion(() => Assert.Contains("bread", Picture, StringComparison.Ordinal));
        Assert.Contains("N is 3.", _page.Find(".told").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("check:", "Solved", "✓")]
    [InlineData("first_node", "Answered", "first token")]
    public async Task A_task_and_a_generated_question_can_be_shown_after_their_answers(string place, string button, string feedback)
    {
        _page = Open("/lessons/edit", Preview);
        await TypeAsync(SampleLesson.Text);
        await MoveToAsync(place);
        Assert.Empty(_page.Find(".told").TextContent.Trim());

        await ClickAsync(button);

        Assert.Contains(feedback, _page.Find(".told").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Selecting_a_problem_shows_the_picture_in_which_it_happened()
    {
        _page = Open("/lessons/edit", Preview);

        await TypeAsync(Failing);
        MessageAssert.ContainsInOrder(
            _page.Find(".problems").TextContent.ReplaceLineEndings(" "), "Line 30, step 2", "stored on A, B and", "stored on A, C, E.");
        await _page.InvokeAsync(() => _page.Find(".problems button").ClickAsync(new()));

        _page.WaitForAssertion(() => Assert.Contains("bread", Picture, StringComparison.Ordinal));
        Assert.Contains(BunitContext.JSInterop.Invocations, call => call is { Identifier: "goTo", Arguments: [30, ..] });
    }

    [Theory]
    [InlineData("kind: bet", "kind: bett")]
    [InlineData("wait: 1s", "crash: { node: Z }")]
    [InlineData("cluster: {", "cluster: { nodes: 200,")]
    public async Task The_last_good_picture_stays_while_the_text_cannot_be_played(string original, string replacement)
    {
        _page = Open("/lessons/edit", Preview);

        await TypeAsync(_text.Replace(original, replacement, StringComparison.Ordinal).Replace("An empty", "A new", StringComparison.Ordinal));

        Assert.Single(_page.FindAll(".problems li"));
        Assert.Contains("An empty cart", _page.Find(Preview).TextContent, StringComparison.Ordinal);
        Assert.Equal(LessonEditorText.OutdatedPreview, _page.Find(".outdated").TextContent);
    }

    [Fact]
    public async Task Edits_hold_one_run_and_warn_about_another_lessons_number()
    {
        _page = Open("/lessons/edit", Preview);

        await TypeAsync(_text.Replace("number: 20", "number: 2", StringComparison.Ordinal));
        await TypeAsync(_text.Replace("An empty", "A new", StringComparison.Ordinal));

        Assert.Contains("A new cart", _page.Find(Preview).TextContent, StringComparison.Ordinal);
        Assert.Contains("“Consistent hashing” already has the number 2.", _page.Find(".advice").TextContent, StringComparison.Ordinal);
        Assert.Single(Harness.Runs.All, run => run.Name != "main");
    }

    [Fact]
    public async Task Play_starts_at_the_cursor_and_links_back_to_the_same_draft()
    {
        _page = Open("/lessons/edit?from=two-calls", Preview);
        await TypeAsync(SampleLesson.Text);
        await MoveToAsync("check:");

        await ClickAsync(LessonEditorText.Play);

        _page.WaitForElement(".lesson[data-step=save] a[href='lessons/edit?from=two-calls']");
        Assert.Contains(BunitContext.JSInterop.Invocations, call => call.Identifier == "rememberPlace");
    }

    [Fact]
    public async Task A_test_of_an_older_text_is_canceled()
    {
        using var queue = new LessonTestQueue(TimeProvider.System);
        var reports = 0;
        using var draft = new LessonDraft(LessonLibrary.BuiltInOnly, queue, testsEveryChange: true, () => reports++);
        Task<LessonTestResult?> outdated = null!, current = null!;

        // The renderer runs no continuation until this action has returned.
        await BunitContext.Renderer.Dispatcher.InvokeAsync(() =>
        {
            draft.Update(Failing.Replace("- wait: 1s", "- { wait: 10m }\n      - { wait: 10m }", StringComparison.Ordinal));
            outdated = draft.TestAsync();
            draft.Update(LessonSnippets.FirstLesson);
            current = draft.TestAsync();
        });

        Assert.Null(await outdated);
        Assert.Empty((await current)!.Problems);
        Assert.Equal(1, reports);
    }

    private async Task TypeAsync(string text)
    {
        _text = text;
        await _page.InvokeAsync(() => Editor.OnTextAsync(text));
        _page.WaitForState(() => _page.FindAll(".is-testing").Count == 0);
    }

    private Task MoveToAsync(string words) =>
        _page.InvokeAsync(() => Editor.OnCaretAsync(_text[.._text.IndexOf(words, StringComparison.Ordinal)].Split('\n').Length));

    private Task ClickAsync(string name) => _page.InvokeAsync(() =>
        _page.FindAll("button").Single(button => button.TextContent.Trim() == name).ClickAsync(new()));
}

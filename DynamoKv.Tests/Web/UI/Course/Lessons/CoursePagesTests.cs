// Tests the lesson cards, the sheets, the editor's preview and the student's own question, with a small lesson.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Lessons.Thumbnails;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class CoursePagesTests : LessonPageTestBase
{
    private const string StorageKey = "dynamokv-lesson-my-first";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-course-");

    [Fact]
    public void Each_built_in_lesson_has_its_own_kind_of_thumbnail() =>
        Assert.Distinct(LessonFiles.Names.Select(name => LessonTopicDetector.Detect(LessonFiles.Load(name))));

    [Fact]
    public void Every_thumbnail_can_be_drawn_for_a_single_node() => Assert.All(LessonFiles.Names, name =>
    {
        var lesson = LessonFiles.Load(name);
        var cluster = lesson.Scenario.Cluster with { Nodes = [new NodeId("solo")] };

        var canvas = ThumbnailPainter.Paint(lesson with { Scenario = lesson.Scenario with { Cluster = cluster } });

        Assert.NotEmpty(canvas.Shapes);
        Assert.All(canvas.Shapes, shape => Assert.DoesNotContain("NaN", shape.Path, StringComparison.Ordinal));
    });

    [Fact]
    public void A_card_shows_the_lessons_own_value_and_the_progress_without_opening_a_run()
    {
        Install(SmallestLesson.Text,
            new SavedLessonState(LessonProgress.Begin with { Step = 2, Reached = 2 }, null, 0));

        var page = Open("/lessons", ".is-begun");

        Assert.Equal(3, page.FindAll(".thumbnail text").Count(label => label.TextContent == "bread"));
        Assert.Equal(TextTemplate.Format(LessonText.CurrentStep, 3, 6), page.Find(".is-begun").TextContent);
        Assert.Single(Harness.Runs.All);
    }

    [Theory]
    [InlineData("handout")]
    [InlineData("answers")]
    public void A_sheet_lists_played_actions_terms_and_sources(string sheet)
    {
        Install(SmallestLesson.Text);

        var page = Open($"/lessons/my-first/{sheet}", ".sheet");

        Assert.Equal("get(cart:zoe) at B as zoe", page.Find(".acts li").TextContent);
        Assert.Equal("B", page.Find(".node-mention").TextContent);
        Assert.Equal("Replication factor", page.Find(".terms dt").TextContent);
        Assert.StartsWith("DeCandia", page.Find(".sources li").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("handout", false)]
    [InlineData("answers", true)]
    public void Only_the_answer_sheet_has_a_tasks_solution(string sheet, bool hasSolution)
    {
        Install(SmallestLesson.Text.Replace("value: butter", "value: planted", StringComparison.Ordinal));

        var page = Open($"/lessons/my-first/{sheet}", ".sheet");

        Assert.Equal(hasSolution, page.Markup.Contains("planted", StringComparison.Ordinal));
    }

    [Fact]
    public void The_page_asks_the_students_own_question_and_saves_its_seed()
    {
        const string Question = """
              - kind: question
                id: where
                title: Where
                text: Look at the ring.
                shows: { tokens: true }
                ask: { about: first_node, key: cart }
              - kind: bet
            """;
        var browser = Install(
            SmallestLesson.Text.Replace("  - kind: bet", Question, StringComparison.Ordinal),
            new SavedLessonState(LessonProgress.Begin with { Step = 1, Reached = 1 }, null, 0) { Seed = 7 });

        var page = Open("/lessons/my-first", "#bet-question");

        var ring = Harness.Runs.Find(Harness.Runs.All.First(run => run.Name != "main").Name)!.Ring;
        var key = StudentQuestions.ChooseKey(Engine.Primitives.Key.Of("cart"), 7, ring).Text;
        Assert.Contains(key, page.Find("#bet-question").TextContent, StringComparison.Ordinal);
        page.WaitForAssertion(() => Assert.Contains(key, page.Find(".pane").InnerHtml, StringComparison.Ordinal));
        page.WaitForAssertion(() =>
        {
            var text = (string?)browser.Invocations["keepAs"]
                .Last(call => StorageKey.Equals(call.Arguments[0])).Arguments[1];
            var saved = SavedLessonState.Parse(text);
            Assert.Equal((7, "where"), (saved.Seed, saved.StepIds![saved.Progress.Step]));
        });
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    /// <summary>Makes the text the only lesson, and returns the browser storage that holds its saved state.</summary>
    private BunitJSModuleInterop Install(string text, SavedLessonState? saved = null)
    {
        File.WriteAllText(Path.Combine(_folder.CreateSubdirectory("lessons").FullName, "my-first.yaml"), text);
        BunitContext.Services.AddSingleton(
            new LessonLibrary(_folder.FullName, BuiltInScenarios.Default));
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        browser.Setup<string?>("readKept", StorageKey).SetResult(saved?.Serialize());
        return browser;
    }
}

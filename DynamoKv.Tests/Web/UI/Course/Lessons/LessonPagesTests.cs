// Tests the lesson list, the lesson page and the lesson editor.
using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonPagesTests : LessonPageTestBase
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-lessons-");

    private string CurrentUrl => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;

    [Fact]
    public void A_lesson_opens_its_own_run_and_shows_the_first_step()
    {
        var page = Open("/lessons/two-calls", ".lesson-pane");

        var run = Assert.Single(Harness.Runs.All, run => run.Name != "main");
        Assert.Equal("two-calls", run.Title);
        Assert.Contains($"/lessons/two-calls?run={run.Name}", CurrentUrl, StringComparison.Ordinal);
        var title = Tests.Lessons.LessonFiles.Load("two-calls").Steps[0].Title;
        Assert.Contains(title, page.Find($"#{LessonPane.StepTitleId}").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_lesson_list_shows_errors_for_invalid_lessons()
    {
        Directory.CreateDirectory(Path.Combine(_folder.FullName, "lessons"));
        File.WriteAllText(Path.Combine(_folder.FullName, "lessons", "two-calls.yaml"), Tests.Lessons.LessonFiles.ReadText("two-calls"));
        File.WriteAllText(Path.Combine(_folder.FullName, "lessons", "torn.yaml"), "dynamokv_lesson: 1\nid: torn\nnumbre: 3\n");
        BunitContext.Services.AddSingleton(new LessonLibrary(_folder.FullName, BuiltInScenarios.Default));

        var page = Open("/lessons", "article");

        Assert.Equal(2, page.FindAll("article").Count);
        var torn = page.FindAll("article")[1].TextContent;
        Assert.Contains("torn.yaml", torn, StringComparison.Ordinal);
        Assert.Contains("line 1", torn, StringComparison.Ordinal);
    }

    [Fact]
    public void The_fast_track_duration_is_the_total_for_the_starred_lessons()
    {
        var page = Open("/lessons", "article");

        var starred = page.FindAll("article").Where(card => card.QuerySelector(".is-fast") is not null).ToArray();
        var minutes = starred.Sum(card => int.Parse(card.QuerySelector(".tag")!.TextContent.Split(' ')[0], System.Globalization.CultureInfo.InvariantCulture));
        Assert.Contains(TextTemplate.Format(LessonText.FastTrackHint, starred.Length, minutes), page.Find(".fast").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_lesson_shows_a_notice_with_a_link_to_the_lesson_list()
    {
        var page = Open("/lessons/nowhere", ".notice");

        Assert.Contains(TextTemplate.Format(LessonText.NotFoundDetail, "nowhere"), page.Find(".notice").TextContent, StringComparison.Ordinal);
        Assert.Equal("lessons", page.Find(".notice a").GetAttribute("href"));
    }

    // A slow browser keeps rendering a page briefly after the URL has changed.
    [Fact]
    public void A_late_render_does_not_navigate_back_to_the_lesson()
    {
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo("/lessons/two-calls");
        var page = BunitContext.Render<DynamoKv.Web.UI.Course.Lessons.LessonPage>(lesson => lesson.Add(one => one.Id, "two-calls"));
        page.WaitForElement(".lesson-pane");
        page.WaitForState(() => CurrentUrl.Contains("?run=", StringComparison.Ordinal));
        var run = Assert.Single(Harness.Runs.All, run => run.Name != "main");

        navigation.NavigateTo("/lessons");
        page.Render();

        Assert.EndsWith("/lessons", CurrentUrl, StringComparison.Ordinal);
        Assert.Equal(run, Assert.Single(Harness.Runs.All, run => run.Name != "main")); // No additional run was opened.
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}

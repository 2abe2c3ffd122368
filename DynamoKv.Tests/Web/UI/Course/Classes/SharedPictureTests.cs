using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Caching;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests that the followers of a class share pictures, and that sharing changes no picture.</summary>
public sealed class SharedPictureTests : ClassroomPageTestBase
{
    private const string FourPictures = "ring,flow,versions,merkle";

    private ResultCache Cache => BunitContext.Services.GetRequiredService<ResultCache>();

    [Theory]
    [InlineData(FourPictures, "plain")]
    [SlowData("ring,flow", "timeline")]
    [SlowData("flow,gossip", "background")]
    public async Task A_shared_picture_equals_a_fresh_one_after_forks_rewinds_and_changes_of_key_or_size(
        string views, string stageName)
    {
        var stage = stageName switch
        {
            "timeline" => new StageOptions { TimelineStart = 0, ShowsTokens = false },
            "background" => new StageOptions { ShowsBackground = true },
            _ => StageOptions.Default,
        };
        var cluster = StartCluster(5);
        cluster.Put("cart", "mango", "A");
        cluster.Put("list", "salt", "B");
        var (run, forkedAt) = (cluster.Session, cluster.Session.LastEvent);
        cluster.Put("cart", "jam", "C");
        var fork = await run.Controls!.ForkAsync(forkedAt);
        fork.Controls!.Apply(new CrashAction(new NodeId(cluster.ReplicasOf("cart")[0]), CrashLoss.Memory));
        fork.Controls.AdvanceTo(run.Now + TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.True(fork.LastEvent >= run.LastEvent, "The two runs must differ at the same event.");
        (IClusterSession Run, long Event, string Key, int Width)[] moves =
        [
            (run, run.LastEvent, "cart", 640), (fork, run.LastEvent, "cart", 640), (run, forkedAt, "cart", 640),
            (run, forkedAt, "list", 640), (run, forkedAt, "list", 352), (run, forkedAt + 9, "cart", 352),
            (run, run.LastEvent, "cart", 640),
        ];
        var veteran = Follow(null);
        var seen = new HashSet<string>();

        foreach (var move in moves)
        {
            var frame = CreateFrame(move.Run, move.Event, views, move.Key, stage);
            veteran.Render(with => with.Add(it => it.Frame, frame));
            await ResizeAsync(veteran, move.Width, 400);
            var newcomer = Follow(frame);
            await ResizeAsync(newcomer, move.Width, 400);

            foreach (var pane in newcomer.FindComponents<ViewPane>())
            {
                var fresh = BunitContext.Render<ViewPane>(with => with
                    .Add(it => it.Descriptor, pane.Instance.Descriptor)
                    .Add(it => it.Context, pane.Instance.Context with { Shared = default, RequestTracker = new() }));
                await ResizeAsync(fresh, move.Width, 400);
                Assert.Equal(DescribeShapes(fresh), DescribeShapes(pane));
                seen.Add(DescribeShapes(pane));
            }
        }

        Assert.True(seen.Count >= 5, "The moves must change the pictures.");
    }

    [Theory]
    [InlineData(FourPictures, "cart")]
    [SlowData("ring,flow,gossip", null)]
    public async Task A_second_student_with_a_similar_screen_computes_nothing(string views, string? key)
    {
        var cluster = StartCluster(5);
        cluster.Put("cart", "mango", "A");
        var frame = CreateFrame(cluster.Session, cluster.Session.LastEvent, views, key, StageOptions.Default);
        await ResizeAsync(Follow(frame), 353, 401);
        var misses = Cache.Statistics.Misses;

        await ResizeAsync(Follow(frame), 366, 413);
        Assert.Equal(misses, Cache.Statistics.Misses);

        await ResizeAsync(Follow(frame), 640, 480);
        Assert.True(Cache.Statistics.Misses > misses);
    }

    [Fact]
    public void A_cached_answer_is_not_shown_while_its_question_is_open()
    {
        var cluster = StartCluster(5);
        cluster.Put("cart", "mango", "A");
        var frame = CreateFrame(cluster.Session, cluster.Session.LastEvent, "ring,versions", "cart", new());
        var lesson = BunitContext.Services.GetRequiredService<LessonLibrary>().Find("n-r-w")!.Lesson!;
        var asked = new Slide(new LectureStep(lesson, 0), SlidePhase.Asked, 0, frame.Stage.ToSlideStage())
        {
            GeneratedQuestion = new AskedQuestion("Where is it?", [], Key.Of("cart")) { ToldBy = ["versions"] },
        };
        var revealed = Follow(frame, asked with { Phase = SlidePhase.Revealed });
        Assert.All(
            revealed.FindAll(".pane"), pane => Assert.Contains("mango", pane.TextContent, StringComparison.Ordinal));

        Assert.DoesNotContain("mango", Follow(frame, asked).Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_visitor_who_has_not_joined_the_class_gets_no_picture()
    {
        var (classroom, _) = StartClassWithTeacherRun();
        SetUpBrowserIdentity(null, null);

        Open($"/class/{classroom.Code}").WaitForElement(".join");

        Assert.Equal(0, Cache.Statistics.Items);
    }

    [Theory]
    [InlineData("/lab/main?v=ring,flow,versions,merkle")]
    [SlowData("/lessons/n-r-w")]
    public void A_users_own_page_puts_nothing_into_the_cache(string address)
    {
        Open(address).WaitForElement("svg.ring");

        Assert.Equal(0, Cache.Statistics.Items);
    }

    private static async Task ResizeAsync(IRenderedComponent<IComponent> view, int width, int height)
    {
        foreach (var surface in view.FindComponents<PictureSurface>())
        {
            await view.InvokeAsync(() => surface.Instance.Resize(width, height));
        }

        foreach (var diagram in view.FindComponents<FlowDiagram>())
        {
            await view.InvokeAsync(() => diagram.Instance.OnRoomAsync(height));
        }
    }

    /// <summary>Lists the summary and the shapes of a pane, without event handlers and plain groups.</summary>
    private static string DescribeShapes(IRenderedComponent<ViewPane> pane) => string.Join('\n',
        from shape in pane.FindAll(".view-now, .pane-body svg, .pane-body svg *")
        let attributes = string.Join(' ', shape.Attributes
            .Where(one => !one.Name.StartsWith("blazor:", StringComparison.Ordinal))
            .Select(one => $"{one.Name}={one.Value}").Order(StringComparer.Ordinal))
        let text = string.Concat(shape.ChildNodes.OfType<IText>().Select(one => one.Data)).Trim()
        where (attributes + text).Length > 0
        select $"{shape.LocalName} {attributes} {text}");

    private PresentationFrame CreateFrame(IClusterSession run, long at, string views, string? key, StageOptions stage)
    {
        using var viewer = new RunViewer(run, Harness.Time, at);
        return new(run, new TeacherCursor("same-name", at) { Views = views, SelectedKey = key }, viewer.State, stage);
    }

    private IRenderedComponent<FollowerViews> Follow(PresentationFrame? frame, Slide? slide = null) =>
        BunitContext.Render<FollowerViews>(
            with => with.Add(it => it.Frame, frame).Add(it => it.Slide, slide).Add(it => it.RoundsSizes, true));
}

using DynamoKv.Benchmarks.Classrooms.Pages;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Shared.Texts;

namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>A teacher who uses only the pages, so that the benchmark can drive any build of the server.</summary>
internal sealed class HallTeacher(string server) : IAsyncDisposable
{
    private const string TeachPath = "/class/teach";

    private readonly SimulatedBrowser _browser = new(server, (900, 520));
    private OpenPage? _page;
    private string _path = TeachPath;

    public string Code { get; private set; } = "";

    private OpenPage Page => _page ?? throw new InvalidOperationException("The teacher has no open page.");

    /// <summary>Starts a class, and leaves Teach open.</summary>
    public async Task StartClassAsync()
    {
        await OpenAsync(TeachPath);
        await Page.ClickAsync(ClassroomText.Start);
        await Page.WaitForAsync("the class code", node => node.HasClass("room-address"));
        Code = Page.Read(node => node.HasClass("room-address"), node => node.Text.Split('/')[^1])!;
    }

    /// <summary>Shows a slide of the bundled lecture, and returns its title.</summary>
    public async Task<string> OpenSlideAsync(string slide)
    {
        await OpenAsync("/" + new LectureUrl(BundledLecture.Id, slide).Format());
        await Page.WaitForAsync("the slide", IsSlideTitle);
        return Page.Read(IsSlideTitle, node => node.Text)!;
    }

    /// <summary>Presses Next, and waits until the page shows the next slide, figure or phase of a vote.</summary>
    /// <returns>The title of the slide.</returns>
    public async Task<string> NextAsync()
    {
        static string? GetPosition(PageNode lecture) =>
            lecture.Find(node => node.HasClass("slide-pages"))?.GetAttribute("data-revision");
        var before = Page.Read(node => node.HasClass("lecture"), GetPosition);
        await Page.ClickAsync("the Next button", node => node.HasClass("lecture-next"));
        await Page.WaitForAsync("the next slide", node => node.HasClass("lecture") && GetPosition(node) != before);
        return Page.Read(IsSlideTitle, node => node.Text)!;
    }

    /// <summary>Plays the demo cluster in the Lab, with the pictures on which the Lab opens.</summary>
    public async Task PlayLabAsync()
    {
        await OpenAsync($"{TeachPath}?about=demo");
        await Page.ClickAsync(ClassroomText.Present);
        var lab = await Page.WaitForNavigationAsync("/lab/");
        await OpenAsync($"{lab.Split('?')[0]}?class={Code}");
        await Page.WaitForAsync("a playing run", node => node.HasClass("is-playing"));
    }

    public Task ReloadAsync() => OpenAsync(_path);

    /// <summary>Lets the students work on their own, and leaves Teach open with their results.</summary>
    public async Task ReleaseClassAsync()
    {
        await OpenAsync(TeachPath);
        await Page.ClickAsync(ClassroomText.Release);
    }

    public async ValueTask DisposeAsync()
    {
        await ClosePageAsync();
        _browser.Dispose();
    }

    public static bool IsSlideTitle(PageNode node) => node.Tag == "h2" && node.GetAttribute("id") == "slide-title";

    private async Task OpenAsync(string path)
    {
        await ClosePageAsync();
        (_page, _path) = (await _browser.OpenAsync(path), path);
    }

    private async Task ClosePageAsync()
    {
        if (_page is { } page)
        {
            _page = null;
            await page.DisposeAsync();
        }
    }
}

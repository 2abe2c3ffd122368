using System.Diagnostics;
using System.Net.WebSockets;
using DynamoKv.Benchmarks.Classrooms.Pages;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Shared.Texts;

namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>A student with one device and one tab.</summary>
internal sealed class HallStudent(string server, int number) : IAsyncDisposable
{
    // The room for a picture on seven phones, a tablet and three laptops.
    private static readonly (int Width, int Height)[] PictureSizes =
    [
        (328, 320), (343, 334), (358, 380), (361, 384), (370, 392), (380, 410), (398, 420),
        (736, 460), (820, 440), (906, 470), (1_076, 560),
    ];

    private readonly SimulatedBrowser _browser = new(server, PictureSizes[number % PictureSizes.Length]);
    private OpenPage? _page;
    private long _earlierUpdates;

    public int Number => number;

    /// <summary>The reason that the student no longer takes part, or null.</summary>
    public string? Failure { get; set; }

    public bool HasVoted { get; private set; }

    public long UpdateCount => _earlierUpdates + (_page?.UpdateCount ?? 0);

    public OpenPage Page => _page ?? throw new InvalidOperationException("The student has no open page.");

    /// <summary>True for the exceptions that mean that the server refused or dropped a page.</summary>
    public static bool IsPageFailure(Exception error) =>
        error is InvalidOperationException or HttpRequestException or IOException or WebSocketException
            or OperationCanceledException;

    public async Task JoinAsync(string code)
    {
        await OpenAsync($"/class/{code}");
        await Page.RaiseAsync(
            "the nickname field", node => node.Tag == "input", "change", new() { ["value"] = $"Student {number + 1}" });
        await Page.RaiseAsync("the form to join", node => node.HasClass("join"), "submit", []);
        await Page.WaitForAsync("a seat", node => node.HasClass("student-head") || IsRefusal(node));
        if (Page.Read(IsRefusal, node => node.Text.Trim()) is { } refusal)
        {
            throw new InvalidOperationException(refusal);
        }
    }

    /// <summary>Reloads the class's page, as a browser does when the server no longer has its circuit.</summary>
    public async Task ReturnAsync(string code)
    {
        await OpenAsync($"/class/{code}");
        await Page.WaitForAsync("its earlier seat", node => node.HasClass("student-head"));
    }

    /// <summary>Chooses the first or second answer, and waits for the confirmation.</summary>
    public async Task VoteAsync()
    {
        var letter = PredictionText.FormatOptionLetter(number % 2);
        bool IsChoice(PageNode node) =>
            node.HasClass("bet-choice") && node.Text.TrimStart().StartsWith(letter, StringComparison.Ordinal);
        await Page.ClickAsync("an answer", IsChoice);
        await Page.WaitForAsync(
            "the vote's confirmation", node => IsChoice(node) && node.GetAttribute("aria-pressed") == "true");
        HasVoted = true;
    }

    public async Task OpenLessonAsync(string id)
    {
        await OpenAsync($"/lessons/{id}");
        await Page.WaitForAsync("the lesson", node => node.HasClass("lesson"));
    }

    /// <summary>Goes to a lesson's next step, and returns the time until the page shows it.</summary>
    public async Task<TimeSpan> TakeStepAsync()
    {
        var step = Page.Read(node => node.HasClass("lesson"), node => node.GetAttribute("data-step"));
        var start = Stopwatch.GetTimestamp();
        await Page.ClickAsync(LessonText.Next);
        var shown = await Page.WaitForAsync(
            "the next step", node => node.HasClass("lesson") && node.GetAttribute("data-step") != step);
        return Stopwatch.GetElapsedTime(start, shown);
    }

    public async ValueTask DisposeAsync()
    {
        await ClosePageAsync();
        _browser.Dispose();
    }

    private static bool IsRefusal(PageNode node) => node.GetAttribute("id") == "nickname-problem";

    private async Task OpenAsync(string path)
    {
        await ClosePageAsync();
        _page = await _browser.OpenAsync(path);
    }

    private async Task ClosePageAsync()
    {
        if (_page is { } page)
        {
            (_earlierUpdates, _page) = (UpdateCount, null);
            await page.DisposeAsync();
        }
    }
}

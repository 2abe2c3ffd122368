// The part of the page that lets time pass: frames for the browser, and now and then a repaint.
using DynamoKv.Web.Components.Interop;
using DynamoKv.Web.Components.Viewing;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    /// <summary>Between two frames: at most ten a second.</summary>
    private static readonly TimeSpan FrameInterval = TimeSpan.FromMilliseconds(100);

    private readonly ComponentLife _stopping = new();
    private readonly BrowserScript _page = new("./js/page.js", "listen");
    private Task _pump = Task.CompletedTask;

    /// <summary>Ends when the page is left.</summary>
    private protected CancellationToken Stopping => _stopping.Token;

    private bool _wasPlaying;
    private (string? Run, OperationId Operation) _own; // what was asked last from here, and of which run

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await _stopping.EndAsync();
        await _pump;
        await _acting;
        _viewer?.Dispose();
        await _page.DisposeAsync();
        _stopping.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _pump = PumpAsync();
            await _page.BeginAsync(Browser, () => [_page.Calling(this), Keys.Lines.SelectMany(line => line.Keys).ToArray()]);
        }
    }

    /// <summary>What moves by itself in the browser is told what is new.</summary>
    protected virtual ValueTask MoveAsync(IRunWindow viewer) => ValueTask.CompletedTask;

    /// <summary>Runs on the circuit's own turn: nothing here is shared with other threads.</summary>
    private async Task PumpAsync()
    {
        using var timer = new PeriodicTimer(FrameInterval, Time);
        var pace = new PaintPace(Time);
        var isDirty = false;
        try
        {
            while (await timer.WaitForNextTickAsync(_stopping.Token))
            {
                isDirty |= await FrameAsync();
                if (isDirty && pace.IsDue)
                {
                    isDirty = false;
                    FollowStory();
                    pace.Paint(StateHasChanged);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The page was left.
        }
    }

    private async Task<bool> FrameAsync()
    {
        if (_viewer is not { } viewer || !StayConnected(viewer))
        {
            return false;
        }

        if (IsReplaceable(viewer) && Runs.Find(viewer.Session.Name) is { } own && own != viewer.Session)
        {
            Show(own); // nobody holds the run for himself any more, or it turned out to be taught from here, or another one has followed it
            return true;
        }

        viewer.Own = _own.Run == viewer.Session.Name ? _own.Operation : null;
        var isChanged = viewer.Advance();
        await MoveAsync(viewer);
        return isChanged;
    }

    /// <summary>Who looks at the past of a run that all share goes on looking, whatever has followed it.</summary>
    private static bool IsReplaceable(RunViewer viewer) =>
        PermittedRun.Beneath(viewer.Session) is ReservedRun || (viewer.Session.Name == RunRegistry.MainName && viewer.State.IsAtHead);

    /// <summary>While the browser is away the run is not kept awake for it.</summary>
    private bool StayConnected(RunViewer viewer)
    {
        if (Presence.IsConnected)
        {
            if (_wasPlaying)
            {
                _wasPlaying = false;
                viewer.Play();
            }

            return true;
        }

        _wasPlaying |= viewer.State.IsPlaying;
        viewer.Dispose();
        return false;
    }
}

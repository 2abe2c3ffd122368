using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>Advances the displayed run ten times per second and renders the page when the run has changed.</summary>
internal sealed class FrameLoop(
    DisplayedRun run, RequestSender requests, PageRunTracker runs, BrowserPresence presence, TimeProvider time, Action render)
{
    private static readonly TimeSpan FrameInterval = TimeSpan.FromMilliseconds(100);

    private bool _resumeOnReconnect;

    /// <summary>Sends each frame to the animations that run in the browser.</summary>
    public Func<IRunPlaybackView, ValueTask> Animate { get; set; } = _ => ValueTask.CompletedTask;

    /// <summary>Runs the loop. Must be called on the renderer's synchronization context, and stays on it.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(FrameInterval, time);
        var throttle = new RenderThrottle(time);
        var isDirty = false;
        try
        {
            while (await timer.WaitForNextTickAsync(stopping))
            {
                isDirty |= await AdvanceAsync();
                if (isDirty && throttle.IsDue)
                {
                    isDirty = false;
                    run.Refresh();
                    throttle.Render(render);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The user left the page.
        }
    }

    private async Task<bool> AdvanceAsync()
    {
        if (!run.IsOpen || !CheckConnection())
        {
            return false;
        }

        // The run name can resolve to a new session when a reservation ends, the user is recognized as the teacher, or
        // the main run restarts. A user viewing the main run's history keeps the old session.
        var mayReplace = AuthorizedRun.Unwrap(run.Session) is ReservedRun || (run.IsShared && run.State.IsAtHead);
        if (mayReplace && runs.Find(run.Session.Name) is { } current && current != run.Session)
        {
            run.Replace(current);
            return true;
        }

        run.Viewer.OwnOperation = requests.GetLatestOperation(run.Session);
        var hasChanged = run.Viewer.Advance();
        await Animate(run.Viewer);
        return hasChanged;
    }

    /// <summary>Lets the run sleep while the browser is disconnected, and resumes playback on reconnection.</summary>
    private bool CheckConnection()
    {
        if (!presence.IsConnected)
        {
            _resumeOnReconnect |= run.State.IsPlaying;
            run.Viewer.Dispose();
            return false;
        }

        if (_resumeOnReconnect)
        {
            _resumeOnReconnect = false;
            run.Viewer.Play();
        }

        return true;
    }
}

using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Home;

/// <summary>
/// Notices requests that another client, such as curl, sends to the displayed run or to a local server's main run. If
/// the tour has its own run, the page shows the main run for a few seconds instead.
/// </summary>
internal sealed class ExternalRequestWatcher(DisplayedRun run, HomeRunSelector runs, TimeProvider time)
{
    private static readonly TimeSpan InterruptionTime = TimeSpan.FromSeconds(8);

    private IClusterSession? _interruptedRun;
    private OperationId? _lastSeen;
    private OperationId? _lastSeenOnMain;
    private long _shownAt;

    /// <summary>The key of the request to show, or null if there is none.</summary>
    public Key? Key { get; private set; }

    /// <summary>True while this class replaces the displayed run.</summary>
    public bool IsSwitchingRuns { get; private set; }

    /// <summary>Marks all requests so far as seen, and stays on the displayed run.</summary>
    public void Reset()
    {
        (_interruptedRun, Key) = (null, null);
        (_lastSeen, _lastSeenOnMain) = (run.Session.Controls?.LatestRequest, runs.LocalMainRun?.Controls?.LatestRequest);
    }

    /// <summary>Marks all requests so far as seen, and returns to the tour's run.</summary>
    public void Dismiss()
    {
        if (_interruptedRun is { } interrupted)
        {
            SwitchTo(interrupted);
        }

        Reset();
    }

    public void Ignore(OperationId ownRequest) => _lastSeen = ownRequest;

    /// <param name="isInterruption">True to show a request only briefly, because the tour is in progress.</param>
    public void Update(bool isInterruption)
    {
        if (IsSwitchingRuns)
        {
            return;
        }

        if (!run.IsShared && run.State.IsPlaying && runs.LocalMainRun is { Controls.LatestRequest: { } latest } main
            && latest != _lastSeenOnMain)
        {
            (_interruptedRun, _lastSeen, _shownAt) = (run.Session, null, time.GetTimestamp());
            SwitchTo(main);
        }

        var isBrief = _interruptedRun is null ? isInterruption && Key is not null : run.State.IsPlaying;
        if (run.Session.Controls?.LatestRequest is { } id && id != _lastSeen
            && run.State.Snapshot.Operations.LastOrDefault(operation => operation.Id == id) is { } request)
        {
            (_lastSeen, _shownAt, Key) = (id, time.GetTimestamp(), request.Key);
        }
        else if (isBrief && time.GetElapsedTime(_shownAt) >= InterruptionTime)
        {
            Dismiss();
        }
    }

    private void SwitchTo(IClusterSession session)
    {
        IsSwitchingRuns = true;
        run.Show(session, eventNumber: null);
        IsSwitchingRuns = false;
    }
}

using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>
/// Checks the assertions of the displayed scenario, optionally after running it to its end. Runs one cancelable job
/// at a time and ignores requests made during a job.
/// </summary>
internal sealed class ScenarioChecker(
    DisplayedRun run, PlaybackController playback, PageTaskRunner tasks, Action render)
{
    /// <summary>The simulated time between yields, which let the WebAssembly UI render.</summary>
    private static readonly TimeSpan TimeSlice = TimeSpan.FromSeconds(1);

    private ImmutableArray<AssertionVerdict> _interimVerdicts = [];
    private PlaybackPosition _checkedAt;
    private ImmutableArray<TimelineMarker> _markers = [];
    private (object? Session, long Head, ImmutableArray<AssertionVerdict> Verdicts) _markersCacheKey;
    private LiveOutageFinder? _outages;
    private CancellationTokenSource? _jobCancellation;

    public bool IsBusy => _jobCancellation is not null;

    public (string Title, double Share)? Progress { get; private set; }

    public ImmutableArray<AssertionVerdict> Verdicts =>
        run.Session.Verdicts.IsEmpty ? _interimVerdicts : run.Session.Verdicts;

    /// <summary>The simulated time of the last check if the run has continued since then; otherwise, null.</summary>
    public Instant? OutdatedSince =>
        run.Session.Verdicts.IsEmpty && !_interimVerdicts.IsEmpty && run.State.Head > _checkedAt.Event
            ? _checkedAt.Time
            : null;

    /// <summary>The faults and violations to mark on the timeline, cached between renders.</summary>
    public ImmutableArray<TimelineMarker> Markers
    {
        get
        {
            var key = (run.Session, run.State.Head, Verdicts);
            if (_markersCacheKey != key)
            {
                _markersCacheKey = key;
                _markers = run.IsLive
                    ? [.. (_outages ??= new(run.Session)).Find(run.State.Head)]
                    : TimelineMarker.CreateAll(run.Session, Verdicts);
            }

            return _markers;
        }
    }

    public void Reset() => (_interimVerdicts, _outages) = ([], null);

    public void Cancel() => _jobCancellation?.Cancel();

    public void Check() => StartCheck(null);

    /// <param name="onChecked">Called when the results are ready, unless the user has switched runs.</param>
    public void StartCheck(Action? onChecked) =>
        StartJob(cancellation => CheckAsync(run.Session, onChecked, cancellation));

    public void RunToEnd() => StartJob(async cancellation =>
    {
        var session = run.Session;
        await AdvanceToEndAsync(session, cancellation);
        await CheckAsync(session, playback.JumpToLatest, cancellation);
    });

    private void StartJob(Func<CancellationToken, Task> job) => tasks.Start(async () =>
    {
        if (IsBusy)
        {
            return;
        }

        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(tasks.PageClosedToken);
        _jobCancellation = cancellation;
        try
        {
            await job(cancellation.Token);
        }
        catch (OperationCanceledException) when (!tasks.PageClosedToken.IsCancellationRequested)
        {
            tasks.ShowInfo(TimelineText.Canceled);
        }
        finally
        {
            (_jobCancellation, Progress) = (null, null);
            render();
        }
    });

    private void ShowProgress(string title, double fraction)
    {
        if (IsBusy)
        {
            Progress = (title, fraction);
            render();
        }
    }

    private async Task CheckAsync(IRunVerdicts source, Action? onChecked, CancellationToken cancellation)
    {
        var progress = new Progress<double>(fraction => ShowProgress(TimelineText.Checking, fraction));
        var checkedAt = run.Viewer.End;
        var verdicts = source.Verdicts.IsEmpty ? await source.CheckAssertionsAsync(progress, cancellation) : source.Verdicts;
        if (run.Session == source)
        {
            (_interimVerdicts, _checkedAt) = (verdicts, checkedAt);
            onChecked?.Invoke();
        }
    }

    private async Task AdvanceToEndAsync(IClusterSession session, CancellationToken cancellation)
    {
        var end = session.EndTime!.Value;
        while (session.Now is var from && from < end && session.Current.Playback.StopReason is null)
        {
            var next = from + TimeSlice;
            try
            {
                await Task.Run(() => session.Controls!.AdvanceTo(next < end ? next : end, cancellation), cancellation);
            }
            catch (Exception error) when (UserFacingErrors.IsExpected(error) && session.Now > from)
            {
                // Normal playback has already passed the target time.
            }

            if (session.Now <= from)
            {
                return; // The run was closed.
            }

            ShowProgress(TimelineText.RunningToEnd, session.Now.SinceStart / end.SinceStart);
            await Task.Delay(1, cancellation);
        }
    }
}

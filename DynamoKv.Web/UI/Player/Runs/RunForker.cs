using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>Opens a page's runs and forks. Acting on a past event or another user's run forks it.</summary>
internal sealed class RunForker(
    DisplayedRun run, PageUrl url, PageTaskRunner tasks, IRunRegistry registry, PageRunTracker runs, RunContextRegistry contexts,
    RunPageCallbacks page)
{
    private CancellationTokenSource? _forkCancellation;

    /// <summary>Raised before the run of an action is chosen, so that the page can display another run first.</summary>
    public event Action? ActionStarting;

    /// <summary>The progress of the fork's replay, from 0 to 1, or null if no fork is being created.</summary>
    public double? Progress { get; private set; }

    /// <summary>Called once for each new fork. Returns the URL at which to display the fork.</summary>
    public Func<IClusterRun, string> OnForkCreated { get; set; } = PageUrl.GetLabUrl;

    /// <summary>Plays out the user's actions on a page that holds time, or null if the run keeps running.</summary>
    public IActionPacer? Pacer { get; set; }

    public void Cancel() => _forkCancellation?.Cancel();

    public void OpenNewRun() =>
        tasks.Try(() => url.NavigateTo(PageUrl.GetLabUrl(runs.Open(() => registry.Create(null)))));

    /// <summary>Creates a run of a scenario without displaying it.</summary>
    public IClusterSession CreateRun(ScenarioFile file) => runs.Open(() => registry.Create(file, null));

    /// <summary>Opens a new run of a scenario at a simulated time. The displayed run stays open.</summary>
    public async Task OpenNewRunAsync(ScenarioFile file, Instant start)
    {
        var session = CreateRun(file);
        await Task.Run(() => session.Controls!.AdvanceTo(start, tasks.PageClosedToken), tasks.PageClosedToken);
        url.NavigateTo(PageUrl.GetLabUrl(session));
    }

    /// <summary>Returns the run to act on, forking if necessary, and starts playback to show the effect.</summary>
    /// <param name="apply">Modifies the run before it is played or displayed.</param>
    public async Task<IClusterSession> PrepareActionAsync(Action<IClusterSession>? apply = null)
    {
        ActionStarting?.Invoke();
        Pacer?.BeginAction();
        var session = run.Session;
        if (run.State.WouldFork(session))
        {
            session = await ForkAndShowAsync(apply);
        }
        else
        {
            apply?.Invoke(session);
            if (!run.State.IsPlaying)
            {
                run.Viewer.Play();
            }

            url.Sync();
        }

        if (apply is not null)
        {
            Pacer?.PlayFault();
        }

        return session;
    }

    /// <summary>Forks the run at the cursor and navigates to the fork.</summary>
    /// <exception cref="OperationCanceledException">The user canceled the fork or left the page.</exception>
    public async Task<IClusterSession> ForkAndShowAsync(Action<IClusterSession>? apply = null)
    {
        var cursor = run.State.Cursor;
        var fork = await ForkAsync(run.Session, cursor);
        apply?.Invoke(fork);
        tasks.ShowInfo(TextTemplate.Format(RunPageText.Forked, cursor));
        url.NavigateTo(OnForkCreated(fork));
        return fork;
    }

    private async Task<IClusterSession> ForkAsync(IClusterSession session, long cursor)
    {
        if (_forkCancellation is not null)
        {
            throw new InvalidOperationException(RunPageText.ForkInProgress);
        }

        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(tasks.PageClosedToken);
        _forkCancellation = cancellation;
        try
        {
            var watch = new ReplayMonitor(fraction => _ = page.InvokeAsync(() => ShowProgress(fraction)), cancellation.Token);
            var fork = await runs.OpenAsync(() => session.ForkAsync(cursor, watch));
            runs.Owner?.RecordCreation(fork);
            if (cancellation.IsCancellationRequested)
            {
                runs.Close(fork.Name); // The cancellation came too late to stop the replay.
                cancellation.Token.ThrowIfCancellationRequested();
            }

            contexts.Set(fork, contexts.GetOrCreate(session).ForkAt(cursor));
            run.LatestFork = fork;
            return fork;
        }
        finally
        {
            (_forkCancellation, Progress) = (null, null);
            page.Render();
        }
    }

    private void ShowProgress(double fraction)
    {
        if (_forkCancellation is not null)
        {
            Progress = fraction;
            page.Render();
        }
    }
}

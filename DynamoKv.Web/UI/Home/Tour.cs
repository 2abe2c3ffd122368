using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Home;

/// <summary>
/// Performs the steps of the start page's tour. The tour shows the shared run only until the visitor acts or another
/// visitor disturbs that run, and then moves to a run of the visitor's own. If the server cannot open one, the tour
/// stays in the shared run.
/// </summary>
internal sealed class Tour
{
    private readonly RunWorkspace _workspace;
    private readonly HomeRunSelector _runs;
    private readonly Action _render;
    private readonly ExternalRequestWatcher _external;
    private readonly TourSlowMotion _slowMotion;
    private readonly TourDriver _driver;
    private IClusterSession _session = null!;
    private TourState _state = new();
    private bool _wasRunRefused;

    public Tour(RunWorkspace workspace, HomeRunSelector runs, TimeProvider time, Action render)
    {
        (_workspace, _runs, _render) = (workspace, runs, render);
        _external = new ExternalRequestWatcher(workspace.Run, runs, time);
        _slowMotion = new TourSlowMotion(workspace.Run, workspace.Playback, runs);
        _driver = new TourDriver(workspace, _slowMotion, time, _external.Ignore);
        workspace.Forker.ActionStarting += OnActionStarting;
    }

    public TourState State => Run.State.IsAtHead || IsBusy || !IsRunShown ? _state : Restore(Cluster);

    public TourCluster Cluster => IsRunShown ? TourCluster.At(_session, Run.State.Snapshot) : Head;

    public TourNarrator Narrator => new(State, Cluster);

    /// <summary>True until the first write, while the text explains how the ring selects the replicas.</summary>
    public bool IsIntroducingReplicas =>
        !IsBusy && ExternalKey is null && State is { Step: TourStep.Write, IsStepComplete: false, Response: null };

    public bool IsBusy { get; private set; }

    /// <summary>True if the address names the shared run or one of its events, so the tour shows it as it is.</summary>
    public bool IsSharedRunLinked { get; set; }

    /// <summary>False while the ring shows another client's request to the main run instead of the tour's run.</summary>
    public bool IsRunShown => Run.Session == _session;

    /// <summary>Says what the step in progress is doing, or is null.</summary>
    public string? Activity { get; private set; }

    /// <summary>The key that another client has just requested, which the ring shows instead of the tour's.</summary>
    public Key? ExternalKey => _external.Key;

    /// <summary>Why the user cannot perform the next step, or null.</summary>
    public string? DisabledReason => State.Next switch
    {
        null => null,
        TourStep.Write or TourStep.Replace or TourStep.WriteNear or TourStep.WriteFar =>
            Permissions.WritesDisabledReason,
        TourStep.Read or TourStep.ReadSiblings => Run.Session.Restrictions.ReadsDisabledReason,
        _ when !Permissions.CanApplyActions => Permissions.FaultsDisabledReason ?? FaultText.NoControls,
        TourStep.Split when Cluster.Replicas.Length < 2 => StartText.NeedsTwoReplicas,
        _ => null,
    };

    private DisplayedRun Run => _workspace.Run;

    private RunPermissions Permissions => _workspace.Permissions;

    /// <summary>The cluster at the latest event, on which the tour acts.</summary>
    private TourCluster Head => TourCluster.AtHead(_session);

    private bool CanLeaveSharedRun =>
        _runs.IsShared(_session) && _session.Controls is not null && !IsSharedRunLinked && !_wasRunRefused
        && !IsBusy && !_state.HasStarted;

    /// <summary>Moves the tour to the run that the page now displays.</summary>
    public void OnRunReplaced()
    {
        if (_external.IsSwitchingRuns)
        {
            return;
        }

        if (!IsRunShown)
        {
            _session = Run.Session;
            _state = Restore(Head);
        }

        _external.Reset();
    }

    public void Update()
    {
        _slowMotion.Update(_workspace.Requests.GetLatestOperation(Run.Session));
        if (!IsBusy && Run.State.IsAtHead)
        {
            _state = _state.Observe(Head);
            _external.Update(isInterruption: _state.HasStarted);
        }

        if (CanLeaveSharedRun && (IsDisturbed(_session) || (ExternalKey is null && Head.Holders.Length > 0)))
        {
            LeaveSharedRun();
        }
    }

    public Task StartOverAsync() => RunAsync(async () =>
    {
        _state = new TourState();
        if (!await TryOpenFreshRunAsync())
        {
            await CleanUpAsync();
        }
    });

    public Task ContinueAsync() => RunAsync(State.Next switch
    {
        TourStep.Write => WriteAsync,
        TourStep.Crash => () => _driver.ApplyAsync([new CrashAction(Head.Victim, CrashLoss.Memory)]),
        TourStep.Read => ReadAsync,
        TourStep.Replace =>
            () => PutAsync(TourStep.Replace, Head.Entry, TourValues.GetReplacement(Head), Head.Quorum.W),
        TourStep.Restart => RestartAsync,
        TourStep.Split => SplitAsync,
        TourStep.WriteNear => () => PutOnSideAsync(TourStep.WriteNear, Head.NearReplica, TourValues.Near),
        TourStep.WriteFar => () => PutOnSideAsync(TourStep.WriteFar, Head.FarReplica, TourValues.Far),
        TourStep.Heal => HealAsync,
        _ => ReadSiblingsAsync,
    });

    /// <summary>Returns true if a run has a fault, or if its members or quorums have changed.</summary>
    private static bool IsDisturbed(IClusterSession run)
    {
        var head = run.Current.Head;
        return !head.Faults.IsEmpty || !run.ActivePlannedFaults.IsEmpty
            || head.Nodes.Values.Any(node => node.Condition is NodeCondition.Down or NodeCondition.Paused)
            || head.Nodes.Count > run.Scenario?.Cluster.Nodes.Length
            || run.PlacementAt(head.EventNumber).Epoch != run.PlacementAt(0).Epoch;
    }

    // A run of the visitor's own permits every action, so it must not receive one that the shared run would refuse.
    private void OnActionStarting()
    {
        if (CanLeaveSharedRun && _session.Restrictions is { FaultsDisabledReason: null, WritesDisabledReason: null })
        {
            LeaveSharedRun();
        }
    }

    private void LeaveSharedRun()
    {
        if (!CanLeaveSharedRun)
        {
            return;
        }

        var fresh = _runs.TryReplaceVisitorRun();
        _wasRunRefused = fresh is null; // Prevents another attempt in every frame.
        if (fresh is not null)
        {
            Run.Show(fresh, eventNumber: null);
        }
    }

    /// <summary>A cart in the shared run may belong to another visitor, so it does not count as progress.</summary>
    private TourState Restore(TourCluster cluster) =>
        _runs.IsShared(_session) ? new TourState() : TourState.Restore(cluster);

    private async Task RunAsync(Func<Task> step)
    {
        if (IsBusy)
        {
            return;
        }

        IsBusy = true;
        _external.Dismiss();
        await _workspace.Tasks.TryRunAsync(step);
        (IsBusy, Activity) = (false, null);
        if (!_workspace.Tasks.PageClosedToken.IsCancellationRequested)
        {
            Update();
            _render();
        }
    }

    private async Task<bool> TryOpenFreshRunAsync()
    {
        if (_runs.TryReplaceVisitorRun() is not { } fresh)
        {
            return false;
        }

        await fresh.RefreshAsync(_workspace.Tasks.PageClosedToken); // Starts the nodes of a run that is at time 0.
        Run.Show(fresh, eventNumber: null);
        _workspace.Url.Sync();
        return true;
    }

    /// <summary>Undoes the tour in the displayed run, as far as the visitor is allowed to.</summary>
    private async Task CleanUpAsync()
    {
        if (Permissions.CanApplyActions)
        {
            await _driver.ApplyAsync([.. Head.CreateRestarts(), .. Head.CreateHeals()]);
        }

        if (Permissions.WritesDisabledReason is null && Head.Holders.Length > 0)
        {
            await _driver.WaitForReconnectionAsync();
            await _driver.DeleteAsync();
        }
    }

    private async Task WriteAsync()
    {
        if (_runs.IsShared(_session))
        {
            await TryOpenFreshRunAsync();
        }

        await PutAsync(TourStep.Write, Head.Entry, TourValues.First, Head.Quorum.W);
        if (_state.Response is not ClientResponse.Written)
        {
            _state = new TourState { Response = _state.Response };
        }
    }

    private async Task ReadAsync()
    {
        Begin(TourStep.Read, StartText.Reading);
        var response = await _driver.GetAsync();
        _state = _state.Complete(TourStep.Read, response);
    }

    private async Task RestartAsync()
    {
        await _driver.ApplyAsync([.. Head.DownReplicas.Select(node => new RestartAction(node))]);
        _state = _state.Observe(Head);
        await _driver.HandOverCopiesAsync();
    }

    private async Task SplitAsync()
    {
        _state = _state.Open(TourStep.Split);
        await _driver.ApplyAsync([.. Head.CreateRestarts(), .. Head.CreateHeals()]);
        await _driver.WaitForReconnectionAsync();
        await _driver.ApplyAsync([Head.CreatePartition()]);
    }

    // A side that the user drew can have fewer than W nodes.
    private Task PutOnSideAsync(TourStep step, NodeId replica, string value) =>
        PutAsync(step, replica, value, Math.Clamp(Head.GetSide(replica).Length, 1, Head.Quorum.W));

    /// <summary>Replaces what a client could read from the replicas that the entry node can reach.</summary>
    private async Task PutAsync(TourStep step, NodeId? entry, string value, int required)
    {
        var visible = entry is { } node ? [.. Head.Replicas.Intersect(Head.GetSide(node))] : Head.Replicas;
        var (replaced, context) = (Head.GetValues(visible), Head.GetContext(visible));
        Begin(step, TextTemplate.Format(StartText.Writing, value));
        var response = await _driver.PutAsync(entry, value, context, required);
        _state = _state.Complete(step, response) with { Write = (value, replaced) };
    }

    private async Task HealAsync()
    {
        await _driver.ApplyAsync(Head.CreateHeals());
        _state = _state.Observe(Head);
        await _driver.HandOverCopiesAsync();
    }

    private async Task ReadSiblingsAsync()
    {
        Begin(TourStep.ReadSiblings, StartText.Reading);
        await _driver.HandOverCopiesAsync();
        var response = await _driver.GetAsync();
        _state = response is ClientResponse.Read
            ? _state.Complete(TourStep.ReadSiblings, response)
            : _state with { Response = response };
    }

    private void Begin(TourStep step, string activity)
    {
        (_state, Activity) = (_state.Open(step), activity);
        _render();
    }
}

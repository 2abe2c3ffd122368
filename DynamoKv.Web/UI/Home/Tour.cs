using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Lab.Workspace;

namespace DynamoKv.Web.UI.Home;

/// <summary>Performs the steps of the start page's tour on a simulated run.</summary>
internal sealed class Tour(RunWorkspace workspace, TourSlowMotion slowMotion, TimeProvider time, Action render)
{
    public const string FirstValue = "milk";

    private const string NearValue = "eggs";
    private const string FarValue = "tea";

    /// <summary>How far the browser's animation lags behind the simulation.</summary>
    private static readonly TimeSpan DrawDelay = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan ReadingTime = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan MaxReconnectTime = TimeSpan.FromSeconds(15);

    /// <summary>Long enough to try several unreachable fallback nodes during a partition.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(5);

    private readonly ExternalRequestWatcher _external = new(workspace.Run, time);
    private TourState _state = new();

    public TourState State => Run.State.IsAtHead || IsBusy ? _state : TourState.Restore(Cluster);

    public TourCluster Cluster => GetCluster(Run.State.Snapshot);

    public TourNarrator Narrator => new(State, Cluster);

    public bool IsBusy { get; private set; }

    /// <summary>Says what the step in progress is doing, or is null.</summary>
    public string? Activity { get; private set; }

    /// <summary>The key that another client has just requested, which the ring shows instead of the tour's.</summary>
    public Key? ExternalKey => _external.Key;

    /// <summary>Why the user cannot perform the next step, or null.</summary>
    public string? DisabledReason => State.Next switch
    {
        null => null,
        TourStep.Write => workspace.Permissions.WritesDisabledReason,
        TourStep.Read => Run.Session.Restrictions.ReadsDisabledReason,
        _ when !workspace.Permissions.CanApplyActions =>
            workspace.Permissions.FaultsDisabledReason ?? FaultText.NoControls,
        TourStep.Split when Cluster.Replicas.Length < 2 => StartText.NeedsTwoReplicas,
        TourStep.Split => workspace.Permissions.WritesDisabledReason,
        _ => null,
    };

    private DisplayedRun Run => workspace.Run;

    /// <summary>The cluster at the latest event, on which the tour acts.</summary>
    private TourCluster Head => GetCluster(Run.Session.Current.Head);

    public void Restore()
    {
        _state = TourState.Restore(Head);
        _external.Dismiss();
    }

    public void Update()
    {
        slowMotion.Update(workspace.Requests.GetLatestOperation(Run.Session));
        if (!IsBusy && Run.State.IsAtHead)
        {
            _state = _state.Observe(Cluster);
            _external.Update(isInterruption: _state.HasStarted);
        }
    }

    public Task StartOverAsync() => RunAsync(async () =>
    {
        _state = new TourState();
        if (workspace.Permissions.CanApplyActions)
        {
            await ApplyAsync([.. Head.CreateRestarts(), .. Head.CreateHeals()]);
        }
    });

    public Task ContinueAsync() => RunAsync(State.Next switch
    {
        TourStep.Write => WriteAsync,
        TourStep.Crash => () => ApplyAsync([new CrashAction(Head.Victim, CrashLoss.Memory)]),
        TourStep.Read => ReadAsync,
        TourStep.Restart => () => ApplyAsync([.. Head.DownReplicas.Select(node => new RestartAction(node))]),
        _ => SplitAsync,
    });

    private async Task RunAsync(Func<Task> step)
    {
        if (IsBusy)
        {
            return;
        }

        IsBusy = true;
        _external.Dismiss();
        await workspace.Tasks.TryRunAsync(step);
        (IsBusy, Activity) = (false, null);
        if (!workspace.Tasks.PageClosedToken.IsCancellationRequested)
        {
            Update();
            render();
        }
    }

    private async Task WriteAsync()
    {
        _state = new TourState();
        Announce(TextTemplate.Format(StartText.Writing, FirstValue));
        var earlier = Head.Holders.Length == 0 ? null : await GetAsync(Math.Max(1, Head.UpReplicas.Length));
        var response = await PutAsync(Head.Entry, FirstValue, earlier?.GetContext(), Head.Quorum.W);
        _state = response is ClientResponse.Written
            ? _state.Complete(TourStep.Write, response)
            : _state with { Response = response };
    }

    private async Task ReadAsync()
    {
        _state = _state.Open(TourStep.Read);
        Announce(StartText.Reading);
        var response = await GetAsync(Head.Quorum.R);
        _state = _state.Complete(TourStep.Read, response);
    }

    private async Task SplitAsync()
    {
        _state = _state.Open(TourStep.Split) with { FailedValues = [] };
        Announce(StartText.AskWriteBoth);
        await ApplyAsync(Head.CreateRestarts());
        var context = Run.Contexts.Get(TourCluster.Key) ?? (await GetAsync(1)).GetContext();
        if (Head.SeparatedReplica is null)
        {
            await ApplyAsync(Head.CreateHeals());
            await WaitForReconnectionAsync();
            await ApplyAsync([Head.CreatePartition()]);
        }

        var (near, far) = (Head.Replicas[0], Head.SeparatedReplica ?? Head.Replicas[^1]);
        await WriteOnSideAsync(near, NearValue, StartText.WritingNear, context);
        await WriteOnSideAsync(far, FarValue, StartText.WritingFar, context);

        Announce(StartText.Healing);
        await ApplyAsync(Head.CreateHeals());
        await WaitAsync(ReadingTime);
        var response = await GetAsync(Head.Replicas.Length);
        _state = response is ClientResponse.Read
            ? _state.Complete(TourStep.Split, response)
            : _state with { Response = response };
    }

    private async Task WriteOnSideAsync(NodeId replica, string value, string template, CausalContext? context)
    {
        Announce(TextTemplate.Format(template, new TourNarrator(_state, Head).Partition, value, replica));

        // A side that the user drew can have fewer than W nodes.
        var required = Math.Clamp(Head.GetSide(replica).Length, 1, Head.Quorum.W);
        if (await PutAsync(replica, value, context, required) is not ClientResponse.Written)
        {
            _state = _state with { FailedValues = _state.FailedValues.Add(value) };
        }

        await WaitAsync(ReadingTime);
    }

    private Task<ClientResponse> PutAsync(NodeId? entry, string value, CausalContext? context, int required) =>
        SendAsync(entry, new ClientRequest.Put(
            default, TourCluster.Key, new RequestOptions(Write: required, Timeout: WriteTimeout),
            WriteContent.Text(value), context, OnlyIfAbsent: false));

    /// <summary>Reads strictly, because a fallback node without data could outrun a replica.</summary>
    private async Task<ClientResponse> GetAsync(int required)
    {
        await WaitForReconnectionAsync();
        var options = new RequestOptions(Read: required, IsSloppy: false);
        return await SendAsync(Head.Entry, new ClientRequest.Get(default, TourCluster.Key, options));
    }

    private async Task<ClientResponse> SendAsync(NodeId? entry, ClientRequest request)
    {
        ResumeAtLatestEvent();
        var response = await slowMotion.RunAsync(async () =>
        {
            var received = await workspace.Requests.SubmitUnrestrictedAsync(entry, request, _external.Ignore);
            await WaitAsync(DrawDelay);
            return received;
        });
        Run.Contexts.RecordResponse(TourCluster.Key, response);
        return response;
    }

    private async Task ApplyAsync(ImmutableArray<ScenarioAction> actions)
    {
        ResumeAtLatestEvent();
        if (!actions.IsEmpty)
        {
            workspace.Faults.ApplyAll(actions);
            await WaitAsync(DrawDelay);
        }
    }

    private async Task WaitForReconnectionAsync()
    {
        ResumeAtLatestEvent();
        var start = time.GetTimestamp();
        while (!Head.HasReconnected && time.GetElapsedTime(start) < MaxReconnectTime)
        {
            await WaitAsync(DrawDelay);
        }
    }

    /// <summary>Acting on an earlier event would fork the run.</summary>
    private void ResumeAtLatestEvent()
    {
        if (!Run.State.IsPlaying || !Run.State.IsAtHead)
        {
            workspace.Playback.JumpToLatest();
        }
    }

    private void Announce(string activity)
    {
        Activity = activity;
        render();
    }

    private Task WaitAsync(TimeSpan duration) => Task.Delay(duration, time, workspace.Tasks.PageClosedToken);

    private TourCluster GetCluster(ClusterSnapshot snapshot) =>
        new(snapshot, Run.Session.PlacementAt(Run.State.Cursor).Current, Run.Session.Options.Quorum);
}

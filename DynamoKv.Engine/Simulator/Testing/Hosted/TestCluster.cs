using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>
/// A simulated cluster that a program outside the simulator drives, one call at a time. It is the counterpart of
/// <see cref="WorldRun"/> for programs that use HTTP. Not thread-safe.
/// </summary>
internal sealed class TestCluster
{
    /// <summary>The sender of the requests that name no user.</summary>
    public const string UnnamedUser = "client";

    /// <summary>The start of the keys with which the .NET client probes a node. No user sends these reads.</summary>
    public const string ProbeKeyPrefix = NodeProbe.KeyPrefix;

    /// <summary>The time that passes after a failure, so that a retry without a sleep can outlast a fault.</summary>
    public static readonly TimeSpan DefaultRetryDelay = TimeSpan.FromSeconds(1);

    private readonly SimulationRun _run;
    private readonly WorldCase _case;
    private readonly WorldJournal _journal;
    private readonly ClientFaultTable _clientFaults = new();
    private readonly HeldFaults _clusterFaults;
    private readonly TestClusterClock _clock;
    private readonly TestClusterChannel _channel;
    private TimeSpan? _setUpAt, _settledAt;
    private WorldProblem? _problem;

    /// <param name="run">A new run of <see cref="TestClusterScenario.ForRun"/>.</param>
    /// <param name="worldCase">The generated faults, if any. They are not actions of the run, so a fork lacks them.</param>
    public TestCluster(SimulationRun run, WorldCase worldCase)
    {
        (_run, _case) = (run, worldCase);
        _journal = new WorldJournal(run.World) { WritesLog = false };
        _clusterFaults = new HeldFaults(run.World);
        _clock = new TestClusterClock(run, _clusterFaults);
        _channel = new TestClusterChannel(run, _clock, _journal, _clientFaults);
        if (!worldCase.HasSetup)
        {
            StartPlan();
        }
    }

    public bool HasEndedSetup => _setUpAt is not null;

    /// <inheritdoc cref="TestClusterChannel.Send"/>
    public ClientResponse? Send(string user, NodeId? via, ClientRequest request, ConditionalWriteSteps? steps = null)
    {
        var response = _channel.Send(user, via, request, steps);
        if (response is null)
        {
            _clock.Simulate(DefaultRetryDelay);
        }

        return response;
    }

    /// <inheritdoc cref="TestClusterChannel.TakeDelayedResponse"/>
    public string? TakeDelayedResponse(string user) => _channel.TakeDelayedResponse(user);

    /// <summary>Adds a line to the story of the run.</summary>
    public void AddNote(WorldNoteKind kind, string text) => _journal.AddNote(kind, text);

    public void LoseNextWriteResponse(string user) => _channel.LoseNextWriteResponse(user);

    /// <summary>
    /// Returns true if the program has asked to lose the response to a conditional write that its read has rejected.
    /// </summary>
    public bool TakeRejectedWriteLoss(string user)
    {
        if (!_channel.TakeWriteResponseLoss(user))
        {
            return false;
        }

        _journal.AddNote(
            WorldNoteKind.ClientFault, $"The network loses the response to {user}'s rejected conditional write.");
        _clock.Simulate(DefaultRetryDelay);
        return true;
    }

    /// <inheritdoc cref="TestClusterClock.Advance"/>
    public void Advance(TimeSpan duration)
    {
        // The short wait that follows every error would only clutter the story.
        if (duration > DefaultRetryDelay || !_journal.HasJustFailed)
        {
            _journal.AddNote(WorldNoteKind.Advance, $"The time advances by {DurationText.Exact(duration)}.");
        }

        _clock.Advance(duration);
    }

    /// <summary>Ends all faults, and waits for the replicas to converge. Returns an error message, or null.</summary>
    public string? Settle()
    {
        // In a setup phase, no generated fault has started.
        if (!_case.HasSetup || HasEndedSetup)
        {
            _settledAt ??= _run.Now.SinceStart;
        }

        _journal.AddNote(WorldNoteKind.Settle, "The program ends all faults and waits for the replicas to converge.");
        return Converge();
    }

    /// <summary>Lets the replicas converge, and then starts the generated faults. Returns an error message, or null.</summary>
    public string? EndSetup()
    {
        if (Converge() is { } error)
        {
            return error;
        }

        (_setUpAt, _settledAt) = (_run.Now.SinceStart, null);
        _journal.AddNote(WorldNoteKind.Settle, "The setup is complete.");
        if (_case.HasSetup)
        {
            StartPlan();
        }

        return null;
    }

    /// <param name="failure">How the program failed, or null if it passed.</param>
    public WorldRunResult GetResult(Exception? failure)
    {
        var problem = _run.StopReason is { } reason ? new WorldProblem(WorldProblemKind.Limit, reason) : _problem;
        return new(failure, problem, _run.Now.SinceStart, _journal.Attempts, _journal.Notes, _run.Log)
        {
            SettledAt = _settledAt,
            SetUpAt = _setUpAt,
            Run = new(_run.Nodes, [.. _run.UnstartedFaults]),
        };
    }

    private void StartPlan()
    {
        _clientFaults.StartPlan(_case.ClientFaults);
        if (!_case.File.Faults.IsEmpty && _clusterFaults.StartPlan(_case))
        {
            _journal.AddNote(WorldNoteKind.ClientFault, "Each side already treats the other side as unreachable.");
        }
    }

    private string? Converge()
    {
        EndFaults();
        var (start, limit) = (_run.Now, WorldLimits.Default.MaxSettle);
        while (_run.StopReason is null)
        {
            _clock.Simulate(SettleCheck.GetInterval(_run.Now - start));
            var obstacle = _clock.HasCallbacks || _channel.HasRequestInProgress()
                ? "A request is still in progress."
                : SettleCheck.FindObstacle(_run.World);
            if (obstacle is null)
            {
                return null;
            }

            if (_run.Now - start >= limit)
            {
                _problem = WorldProblems.ClusterNotSettled(limit, obstacle);
                return _problem.Message;
            }
        }

        return _run.StopReason;
    }

    private void EndFaults()
    {
        _clientFaults.EndAll();
        if (!_case.File.Faults.IsEmpty)
        {
            _clusterFaults.EndAll();
        }

        // The program's own faults are actions of the run, so their ends must be actions too.
        ScenarioAction[] ends =
        [
            .. _run.ActivePlannedFaults.Select(fault => new HealAction(fault.Fault.Id)),
            .. _run.ActiveFaults.Select(fault => new HealAction(fault)),
            .. _run.Nodes.Select(node => new RestartAction(node)),
            .. _run.Nodes.Select(node => new ResumeAction(node)),
        ];
        foreach (var end in ends.Where(end => _run.Validate(end) is null))
        {
            _run.Apply(end);
        }
    }
}

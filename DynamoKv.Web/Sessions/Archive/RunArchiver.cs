using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// Saves one simulated run to the archive and tracks how much of it has been saved. User actions (interventions) are
/// saved immediately. Events and verdicts are saved periodically, through <see cref="IArchivableRun"/>.
/// </summary>
internal sealed class RunArchiver : IArchivableRun
{
    private readonly SimulationState _state;
    private readonly RunEvaluator _evaluator;
    private readonly RunArchiveService? _archive;
    private readonly TimeProvider _time;
    private readonly DateTimeOffset _startedAt;
    private readonly ArchiveStatusHolder? _parentStatus;
    private readonly long? _forkEvent;
    private readonly bool _isTemporary;
    private long _savedEventCount;
    private int _savedInterventionCount;
    private bool _mayHaveSavedPendingActions;
    private (SimulationState.Progress Position, bool IsEvaluated) _lastSavedState;

    /// <param name="archive">Null if this host does not store runs.</param>
    public RunArchiver(
        SimulationState state, RunEvaluator evaluator, RunCreationOptions plan, RunArchiveService? archive, TimeProvider time)
    {
        (_state, _evaluator, _archive, _time) = (state, evaluator, archive, time);
        (_parentStatus, _forkEvent, _isTemporary) = (plan.ParentArchiveStatus, plan.ForkEvent, plan.IsTransient);
        _mayHaveSavedPendingActions = HasPendingActions;
        _startedAt = plan.ArchivedRun?.BegunAt ?? time.GetUtcNow();
        if (plan.ArchivedRun is { } stored)
        {
            (_savedEventCount, StatusHolder.Status) = (stored.Recorded, new ArchiveStatus(stored.Id, null));
            (_savedInterventionCount, _lastSavedState) = (state.Run.Interventions.Count, (state.Position, false));
        }
    }

    /// <summary>The run's archive status. Forks reference this holder, because they can outlive the run.</summary>
    public ArchiveStatusHolder StatusHolder { get; } = new();

    private Placement LatestPlacement => _state.Run.PlacementAt(long.MaxValue);

    private bool HasPendingActions => _state.Run.ProcessedManualActionCount < _state.Run.Scenario.ManualActions.Length;

    /// <summary>
    /// Saves new user actions. Call this method under the run's lock before acknowledging a change, so that the change
    /// survives a server crash. A disk error is reported but does not stop the run, and the next call tries again.
    /// </summary>
    public void SaveInterventions()
    {
        if (_archive is null)
        {
            return;
        }

        // Rewrite the whole scenario if the stored copy lists pending actions. New actions must be inserted before
        // them, and appending one that has since been applied would make a replay apply it twice.
        var run = _state.Run;
        var rewrite = StatusHolder.Status.ArchiveId is null || _mayHaveSavedPendingActions;
        var lines = run.Interventions.Skip(_savedInterventionCount).Select(action => action.ToHand().ToScenarioLine());
        var status = _archive.AppendJournal(
            new RunJournalUpdate(BuildStoredRun(), rewrite, BuildReplayScenario, _savedInterventionCount + 1, rewrite ? [] : [.. lines]));
        if (status.Error is null)
        {
            (_savedInterventionCount, _mayHaveSavedPendingActions) = (run.Interventions.Count, HasPendingActions);
            _savedEventCount = status.ArchiveId == StatusHolder.Status.ArchiveId ? _savedEventCount : 0;
        }

        StatusHolder.Status = status;
    }

    /// <summary>
    /// Updates the log hash in advance so that the next save is fast. Skipped when archiving is disabled, because
    /// hashing takes as long as simulating. The caller must hold the run's lock.
    /// </summary>
    public void PrecomputeLogHash()
    {
        if (_archive is not null)
        {
            _ = _state.Run.LogHash();
        }
    }

    /// <summary>Marks the run as unsaved. Called after its archived copy is deleted.</summary>
    public void Reset()
    {
        lock (_state.Gate)
        {
            (_savedEventCount, _savedInterventionCount, _lastSavedState, StatusHolder.Status) = (0, 0, default, new(null, null));
        }
    }

    public RunCapture? Capture(bool isFinal)
    {
        if (_archive is null)
        {
            return null;
        }

        if (_state.ReadUnderLock(() => _state.HasReachedEnd))
        {
            _evaluator.EvaluateVerdicts(); // Long runs are not evaluated automatically when they end.
        }

        lock (_state.Gate)
        {
            if (_state.IsClosed || _state.Position is { Steps: 0, Interventions: 0 })
            {
                return null;
            }

            if (StatusHolder.Status.ArchiveId is null)
            {
                SaveInterventions(); // Assign the ID under the lock, so that concurrent saves use the same entry.
            }

            if (isFinal)
            {
                _evaluator.EvaluateIfShort();
            }

            if (_lastSavedState == (_state.Position, _evaluator.HasEvaluated) && StatusHolder.Status.Error is null)
            {
                return null;
            }

            var unsaved = Math.Min(_state.Log.Last, RunLines.MaxLines) - _savedEventCount;
            return new RunCapture(BuildStoredRun(), BuildReplayScenario(), _state.Log.Read(_savedEventCount + 1, unsaved));
        }
    }

    public void OnSaved(StoredRun stored)
    {
        lock (_state.Gate)
        {
            (_savedEventCount, StatusHolder.Status) = (stored.Recorded, new ArchiveStatus(stored.Id, null));
            var isEvaluated = !stored.Verdicts.IsEmpty || stored.Figures is not null;
            _lastSavedState = (new(stored.Steps, stored.Interventions, stored.Now), isEvaluated);
        }
    }

    public void OnSaveFailed(string reason)
    {
        lock (_state.Gate)
        {
            StatusHolder.Status = StatusHolder.Status with { Error = reason };
        }
    }

    private ScenarioFile BuildReplayScenario() => SavedScenario.Keep(_state.Scenario, _state.Run);

    private StoredRun BuildStoredRun() => new()
    {
        Id = StatusHolder.Status.ArchiveId ?? 0,
        Name = _isTemporary ? null : _state.Name,
        Title = _state.Run.Scenario.Name,
        Seed = _state.Run.Scenario.Seed,
        Engine = RunArchiveService.EngineVersion,
        BegunAt = _startedAt,
        KeptAt = _time.GetUtcNow(),
        Interventions = _state.Run.Interventions.Count,
        Steps = _state.Run.Steps,
        Now = _state.Run.Now,
        Events = _state.Run.Log.Count,
        LogHash = _state.Run.LogHash(),
        Parent = _parentStatus?.Status.ArchiveId,
        ForkEvent = _forkEvent,
        IsOver = _state.HasReachedEnd,
        StoppedBecause = _state.StopReason,
        Verdicts = _evaluator.LatestVerdicts,
        Figures = _evaluator.Metrics,
        Quorum = _state.Scenario.Cluster.Node.Quorum,
        Assertions = _state.Scenario.Assertions.Length,
        LatestQuorum = LatestPlacement.Quorum,
        LatestMembers = [.. LatestPlacement.Current.Members.Select(member => member.Id)],
        IsPrivate = !_state.Privacy.IsPublic,
        Owner = _state.Privacy.StoredOwner,
    };
}

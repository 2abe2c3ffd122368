using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Lessons;

/// <summary>
/// Plays a lesson without a UI, using in-memory stores. Playback is deterministic, so the UI can reopen the run at the
/// same position. Not thread-safe.
/// </summary>
internal sealed class LessonPlayer : IDisposable
{
    /// <summary>The run stops when its event log reaches this size.</summary>
    public const int MaxLogEntries = 300_000;

    /// <summary>The name shown for a request that a script sends on the student's behalf.</summary>
    private const string ScriptedClient = "client";

    /// <summary>The maximum wait for a response, in simulated time.</summary>
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromMinutes(1);

    private readonly Lesson _lesson;
    private readonly ScenarioRunner _runner;
    private ClusterSnapshot _snapshot;

    public LessonPlayer(Lesson lesson)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        _lesson = lesson;
        _runner = new ScenarioRunner(lesson.Scenario, lesson.Scenario.Seed, new MemoryStoreFactory(), new RunOptions { MaxLogEntries = MaxLogEntries });
        _snapshot = ClusterSnapshot.Before(Run.Nodes);
    }

    public SimulationRun Run => _runner.Run;

    public ClientContexts Clients { get; } = new();

    /// <summary>The request that was played last, if any.</summary>
    internal OperationId? LastRequest { get; private set; }

    /// <summary>The name of the client that sent each request played so far.</summary>
    internal ImmutableDictionary<OperationId, string> ClientNames { get; private set; } = [];

    internal LessonWorkLimit? Work { get; init; }

    /// <summary>The number of the latest log entry.</summary>
    public long Head => Run.Log.Count;

    /// <summary>Creates a player at the start of a step by playing the solutions of all earlier steps.</summary>
    public static LessonPlayer At(Lesson lesson, int step)
    {
        var player = new LessonPlayer(lesson);
        foreach (var before in lesson.Steps.Take(step))
        {
            player.Play(before);
        }

        return player;
    }

    /// <summary>Returns a scenario that reproduces this run exactly, up to the current time.</summary>
    public ScenarioFile ToScenario() => SavedScenario.Keep(_lesson.Scenario, Run);

    public void Play(LessonStep step)
    {
        switch (step)
        {
            case LessonStep.Demonstration hook:
                Play(hook.Script, ScriptedClient);
                break;
            case LessonStep.Prediction prediction:
                Play(prediction.Reveal, ScriptedClient);
                break;
            case LessonStep.Do task:
                Play(task.Good);
                break;
            default:
                break; // Other steps have no actions to play.
        }
    }

    /// <summary>Plays a step's solution and returns the number of the entry that demonstrates the step.</summary>
    public long Show(LessonStep step) => LessonEvidence.Of(this, step);

    /// <summary>Performs actions in order. Throws <see cref="ArgumentException"/> if an action is rejected.</summary>
    public void Play(IEnumerable<LessonAct> acts) => Play(acts, LessonAct.Student);

    private void Play(IEnumerable<LessonAct> acts, string studentName)
    {
        foreach (var act in acts)
        {
            switch (act)
            {
                case LessonAct.Ask ask:
                    Play(ask, ask.Client == LessonAct.Student ? studentName : ask.Client);
                    break;
                case LessonAct.Act done:
                    Run.Apply(Run.WithNextId(done.Action));
                    break;
                case LessonAct.Wait wait:
                    LessonWorkLimit.RunUntil(Run, Run.Now + wait.Time, Work);
                    break;
                default:
                    throw new InvalidOperationException($"The action '{act}' cannot be played.");
            }
        }
    }

    /// <summary>Returns the current state for checking a step that began after the given log entry.</summary>
    public LessonMoment Look(long since)
    {
        while (_snapshot.EventNumber < Run.Log.Count)
        {
            Work?.ThrowIfCanceled();
            _snapshot = _snapshot.Apply(Run.Log[(int)_snapshot.EventNumber]);
        }

        return LessonMoment.Of(_runner, since, _snapshot) with { Work = Work };
    }

    /// <inheritdoc/>
    public void Dispose() => _runner.Dispose();

    private void Play(LessonAct.Ask ask, string clientName)
    {
        var via = ask.Via ?? GetFirstAvailableNode();
        var request = ask.ToRequest(Run.NextOperation(via), Clients.Of(ask.Client, ask.Key));
        Run.Apply(new RequestAction(via, request));
        (ClientNames, LastRequest) = (ClientNames.SetItem(request.Operation, clientName), request.Operation);
        var deadline = Run.Now + ResponseTimeout;
        while (Run.NextAt is { } next && next <= deadline)
        {
            var before = Head;
            Run.Step();
            Work?.Add(Math.Max(1, Head - before));
            if (Run.TakeResponses().FirstOrDefault(answer => answer.Operation == request.Operation) is { } response)
            {
                Clients.Learn(ask.Client, ask.Key, response);
                return;
            }
        }
    }

    private NodeId GetFirstAvailableNode() => Run.Nodes.FirstOrDefault(node => Run.IsUp(node) && !Run.IsPaused(node)) is { Value: not null } up
        ? up
        : throw new ArgumentException("The request cannot be sent because no node is up.");
}

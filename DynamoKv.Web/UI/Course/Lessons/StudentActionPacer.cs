using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Lets time pass in a task or sandbox. Each action is simulated to its end at once, and then played back. The time
/// that passes therefore depends only on what the student does, not on how quickly.
/// </summary>
internal sealed class StudentActionPacer(
    DisplayedRun run, LessonState lesson, LessonPlayback playback, PageTaskRunner tasks, Action onTaskPassed) : IActionPacer
{
    /// <summary>Bounds the wait for a response, in case another viewer keeps the run advancing.</summary>
    private const int MaxStepsPerResponse = 20_000;

    /// <summary>Bounds the chain of messages after a response, such as a late reply followed by read repair.</summary>
    private const int MaxMessageRounds = 6;

    private const int ChecksPerAdvance = 5;

    /// <summary>The time that a node gets to commit a message that has arrived, and to answer it.</summary>
    private static readonly TimeSpan CommitTime = TimeSpan.FromMilliseconds(30);

    private static readonly TimeSpan SandboxWait = TimeSpan.FromSeconds(5);

    private TaskTiming _timing = new([]);
    private TaskCompletionSource? _requestShown;
    private int _actionCount;

    /// <summary>Raised after an action. A fault takes no time, so no animation frame would display it.</summary>
    public event Action? Acted;

    /// <summary>The simulated time that <see cref="AdvanceTime"/> lets pass.</summary>
    public TimeSpan NextAdvance =>
        lesson.Step is LessonStep.Sandbox ? SandboxWait : _timing.GetWaitAfter(_actionCount) ?? _timing.LongestWait;

    private IRunControls Controls => run.Session.Controls ?? throw new SimulationRequiredException(LessonText.LiveReason);

    /// <summary>Starts over for the current step.</summary>
    public void Reset()
    {
        _requestShown?.TrySetResult();
        (_timing, _actionCount) = (new TaskTiming(lesson.Step.Path), 0);
    }

    public void BeginAction()
    {
        lesson.IsImprovised = lesson.IsPresented;
        if (run.State.IsPlaying)
        {
            playback.Skip();
        }
    }

    public void PlayFault() => PlayAction(() => SimulatedFaultRegistry.CompleteRestarts(run.Session), () => { });

    public void PlayCommand(NodeCommand command) => PlayAction(RunUntilAnswered, () =>
    {
        // A repair or a hint delivery continues after the node has accepted the command.
        if (ActKinds.Of(command) != ActKind.Members)
        {
            Wait(_timing.GetWaitAfter(_actionCount) ?? TaskTiming.DefaultWait);
        }
    });

    public Task PlayRequestAsync(OperationId operation)
    {
        _requestShown?.TrySetResult();
        var shown = _requestShown = new TaskCompletionSource();
        PlayAction(RunUntilAnswered, () => DeliverRemainingMessages(operation), () => shown.TrySetResult());
        return shown.Task.WaitAsync(tasks.PageClosedToken);
    }

    public void AdvanceTime()
    {
        lesson.IsImprovised = lesson.IsPresented;
        playback.Skip();
        if (!lesson.IsInteractive)
        {
            return; // Skipping completed the task.
        }

        ClearFeedback();

        // The solution's own wait runs to its end, because the feedback describes that moment.
        var (duration, isScripted) = (NextAdvance, _timing.GetWaitAfter(_actionCount) is not null);
        var (start, hasPassed) = (run.Session.Now, false);
        tasks.Try(() =>
        {
            for (var part = 1; part <= ChecksPerAdvance && (isScripted || !hasPassed); part++)
            {
                Controls.AdvanceTo(start + (duration * part / ChecksPerAdvance));
                hasPassed = hasPassed || CheckTask();
            }
        });
        tasks.Try(() => lesson.RecordAttempt(hasPassed));
        playback.Continue(hasPassed ? onTaskPassed : null);
    }

    /// <param name="perform">Simulates the action itself.</param>
    /// <param name="followUp">Simulates its later effects, unless the action has already completed the task.</param>
    private void PlayAction(Action perform, Action followUp, Action? onShown = null)
    {
        _actionCount++;
        ClearFeedback();
        var hasPassed = false;
        tasks.Try(() =>
        {
            perform();
            hasPassed = CheckTask();
            if (hasPassed)
            {
                Wait(_timing.FinalWait); // The feedback describes the picture at the end of the solution.
                return;
            }

            followUp();
            hasPassed = CheckTask();
        });
        tasks.Try(() => lesson.RecordAttempt(hasPassed));
        playback.Continue((hasPassed ? onTaskPassed : null) + onShown);
        Acted?.Invoke();
    }

    // The feedback on the last check no longer describes the run.
    private void ClearFeedback() => lesson.Update(lesson.Progress.Afresh(lesson.Lesson));

    private bool CheckTask()
    {
        var hasPassed = lesson.Step is LessonStep.Do { Check: { RunsAgain: false } check }
            && check.Look(lesson.GetCurrentMoment()).Holds;
        if (hasPassed)
        {
            lesson.RecordSolvedTask();
        }

        return hasPassed;
    }

    // A held run reports that it is advancing only while a request or command is pending.
    private void RunUntilAnswered()
    {
        for (var step = 0; step < MaxStepsPerResponse && run.Session.Current.Playback.IsAdvancing; step++)
        {
            Controls.StepForward();
        }
    }

    private void DeliverRemainingMessages(OperationId operation)
    {
        for (var round = 0; round < MaxMessageRounds && !_timing.RacesReplication; round++)
        {
            var now = run.Session.Now;
            var arrival = run.Session.Current.Head.InFlight.Values
                .Where(message => message.Message.About == operation && message.ArrivesAt > now)
                .Max(message => message.ArrivesAt);
            if (arrival is null && round > 0)
            {
                return;
            }

            Controls.AdvanceTo((arrival ?? now) + CommitTime);
        }
    }

    private void Wait(TimeSpan duration)
    {
        if (duration > TimeSpan.Zero)
        {
            Controls.AdvanceTo(run.Session.Now + duration);
        }
    }
}

using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Hunting;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>
/// Holds the settings of a Fix it challenge and has the judge test them. A verdict is kept only for the settings that
/// are still selected.
/// </summary>
/// <param name="invoke">Runs an action on the renderer's synchronization context.</param>
/// <param name="onChanged">Called after the answer, the verdict or the progress has changed.</param>
internal sealed class FixItSession(
    ChallengeStart start, ChallengeStage stage, RunWorkspace workspace, PageChallengeJudge judge,
    Func<Action, Task> invoke, Action onChanged) : IChallengeSession
{
    private CancellationTokenSource? _test;

    public FixIt Rules { get; } = start.Challenge.FixIt!;

    public ChallengeAttempt Attempt { get; private set; } = new(start.Answer, null);

    public string? Problem { get; private set; }

    public bool IsTesting => _test is not null;

    /// <summary>The progress of the current test, or null while the test waits for other hunts.</summary>
    public HuntProgress? Progress { get; private set; }

    public void Begin()
    {
        if (stage.TryOpen(start.Challenge.Scenario) && !start.Answer.IsEmpty)
        {
            Test();
        }
    }

    public string GetChoice(FixItSetting setting) =>
        Attempt.Answer.Settings.GetValueOrDefault(setting.Id, setting.Start);

    public void Choose(FixItSetting changed, string? choice)
    {
        // Rebuilding the answer also drops the settings of a link that this challenge does not offer.
        var settings = Rules.Settings
            .Select(setting => (Setting: setting, Choice: setting == changed ? choice ?? "" : GetChoice(setting)))
            .Where(pair => pair.Choice != pair.Setting.Start && pair.Setting.Choices.Contains(pair.Choice))
            .Select(pair => KeyValuePair.Create(pair.Setting.Id, pair.Choice));
        Reset(new ChallengeAnswer { Settings = ChallengeAnswer.Empty.Settings.AddRange(settings) });
    }

    public void StartAgain() => Reset(ChallengeAnswer.Empty);

    public void Cancel() => Reset(Attempt.Answer);

    public void Test()
    {
        Cancel();
        workspace.Tasks.Start(TestAsync);
    }

    /// <summary>Shows a moment. Other events can share the time of the violation, so it stops at the cited event.</summary>
    public void Seek(Instant time)
    {
        var run = workspace.Run;
        var cited = Attempt.Verdict?.Counterexample?.Verdict.Lines ?? [];
        run.Viewer.Seek(cited.Where(number => run.Session.ReadLog(number, 1) is [var entry] && entry.At == time)
            .DefaultIfEmpty(run.Session.EventAt(time)).Max());
        run.Refresh();
    }

    public void Dispose() => _test?.Dispose();

    private void Reset(ChallengeAnswer answer)
    {
        _test?.Cancel();
        if (Attempt.Verdict?.Replay is not null)
        {
            stage.TryOpen(start.Challenge.Scenario);
        }

        (_test, Attempt, Problem, Progress) = (null, new ChallengeAttempt(answer, null), null, null);
        onChanged();
    }

    private async Task TestAsync()
    {
        using var test = CancellationTokenSource.CreateLinkedTokenSource(workspace.Tasks.PageClosedToken);
        _test = test;
        onChanged();
        var (verdict, problem) = ((ChallengeVerdict?)null, (string?)null);
        try
        {
            verdict = await judge.JudgeAsync(start.Challenge, Attempt.Answer, ShowProgress, test.Token);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Random faults can also break the simulator, which must not close the page and lose the answer.
            problem = exception is OperationCanceledException ? HuntText.StoppedEarly : exception.Message;
        }

        if (!test.IsCancellationRequested)
        {
            (_test, Attempt, Problem) = (null, new ChallengeAttempt(Attempt.Answer, verdict), problem);
            ShowOutcome();
            onChanged();
        }

        void ShowProgress(HuntProgress progress) => _ = invoke(() =>
        {
            if (_test == test)
            {
                Progress = progress;
                onChanged();
            }
        });
    }

    private void ShowOutcome()
    {
        var run = workspace.Run;
        if (Attempt.Verdict is { Replay: { } replay } verdict && stage.TryReplay(replay))
        {
            // Without a failure, the picture shows how the settings did, just before the scenario's faults end.
            Seek(Instant.After(verdict.Story is [.., var last] ? last.At : replay.Until - TimeSpan.FromMilliseconds(1)));
            var request = run.State.Snapshot.Operations.MaxBy(one => one.EndedAt);
            run.Selection = run.Selection with { Key = request?.Key };
            run.Refresh();
        }
    }
}

using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Hunting;
using DynamoKv.Web.UI.Workbench.Workspace;

namespace DynamoKv.Web.UI.Challenges;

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

    public void Dispose() => _test?.Dispose();

    private void Reset(ChallengeAnswer answer)
    {
        _test?.Cancel();
        if (Attempt.Verdict?.Counterexample is not null)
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
            ShowCounterexample();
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

    private void ShowCounterexample()
    {
        var run = workspace.Run;
        if (Attempt.Verdict?.Counterexample is { } failure && stage.TryReplay(failure.Scenario))
        {
            // A verdict about the final state may cite no event, so the picture then stays at the end.
            run.Viewer.Seek(failure.Verdict.Lines.DefaultIfEmpty(run.State.Head).Max());
            run.Selection = run.Selection with { Key = run.State.Snapshot.Operations.MaxBy(one => one.StartedAt)?.Key };
            run.Refresh();
        }
    }
}

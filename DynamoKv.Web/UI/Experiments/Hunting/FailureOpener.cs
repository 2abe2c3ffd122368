using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>Opens the failure that a hunt found in the Lab or the editor. There is one instance per tab.</summary>
internal sealed class FailureOpener(
    AuthorizedRunRegistry registry, PageRunTracker runs, ScenarioDraftCache drafts, NavigationManager navigation)
{
    private readonly Dictionary<string, (PageStory? Story, PageHuntResult? Result)> _resultsByRun = [];
    private (string Run, AssertionVerdict? Verdict) _violationToShow;
    private int _draftCount;

    /// <summary>Returns the hunt that produced a run, or null if this tab did not open the run from a hunt.</summary>
    public PageHuntResult? FindResult(string run) => _resultsByRun.GetValueOrDefault(run).Result;

    /// <summary>Returns the story of a run that this tab opened from a hunt or a challenge, or null.</summary>
    public PageStory? FindStory(string run) => _resultsByRun.GetValueOrDefault(run).Story;

    /// <summary>Returns the verdict to highlight in a run that was just opened. Later calls return null.</summary>
    public AssertionVerdict? TakeViolation(string run)
    {
        var verdict = _violationToShow.Run == run ? _violationToShow.Verdict : null;
        _violationToShow = verdict is null ? _violationToShow : default;
        return verdict;
    }

    /// <summary>Runs the smallest failure to its end, and shows it in the Lab, paused at the violation.</summary>
    /// <exception cref="RunLimitException">Too many runs are open.</exception>
    public Task OpenInLabAsync(PageHuntResult result, CancellationToken cancellation) =>
        OpenInLabAsync(result.Hunt.Minimal!.Scenario, result.Story, result, cancellation);

    /// <summary>Runs a scenario to its end, and shows it in the Lab, paused at its first violation, if any.</summary>
    /// <param name="result">The hunt whose findings the Lab shows, if any.</param>
    /// <exception cref="RunLimitException">Too many runs are open.</exception>
    public async Task OpenInLabAsync(
        ScenarioFile file, ImmutableArray<StoryLine> story, PageHuntResult? result, CancellationToken cancellation)
    {
        var monitor = new ReplayMonitor(_ => { }, cancellation);
        var run = await runs.OpenAsync(
            () => Task.Run(() => registry.CreateAtEvent(file, long.MaxValue, monitor), cancellation));
        var verdicts = await run.CheckAssertionsAsync(null, cancellation);
        var verdict = verdicts.FirstOrDefault(one => one is { Outcome: VerdictOutcome.Fail, Lines.IsEmpty: false });
        cancellation.ThrowIfCancellationRequested();

        foreach (var closed in _resultsByRun.Keys.Where(name => registry.Find(name) is null).ToArray())
        {
            _resultsByRun.Remove(closed);
        }

        _resultsByRun[run.Name] = (story.IsEmpty ? null : new PageStory(story), result);
        _violationToShow = (run.Name, result is null ? null : verdict); // A student needs the story, not event numbers.

        // A verdict about the final state may cite no event, so the run then opens at its end.
        var end = story is [.., var last] ? run.EventAt(Instant.After(last.At)) : run.Current.Playback.LastEvent;
        var violation = (verdict?.Lines ?? []).Where(number => number <= end).DefaultIfEmpty(end).Max();
        var key = run.SnapshotAt(violation).Operations.Where(one => one.EndedAt is not null)
            .MaxBy(one => one.EndedAt)?.Key;
        navigation.NavigateTo(
            new LabUrl(run.Name, null, violation, ViewCatalog.Overview, new() { Key = key }).Format());
    }

    /// <summary>Opens the scenario as a new draft, so that the user's other drafts are kept.</summary>
    public void OpenInEditor(HuntFailure failure)
    {
        var id = TextTemplate.Format("minimal-{0}", ++_draftCount);
        drafts.GetOrCreate(id, () => "").Import(ScenarioWriter.Write(failure.Scenario));
        navigation.NavigateTo(TextTemplate.Format("scenarios/{0}/edit", id));
    }
}

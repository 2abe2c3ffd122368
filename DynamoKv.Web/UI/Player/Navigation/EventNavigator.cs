using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>Moves the cursor to anomalies, failed assertions and the steps of the selected operation.</summary>
internal sealed class EventNavigator(
    DisplayedRun run, PlaybackController playback, ViewArrangement views, ScenarioChecker checker, PageTaskRunner tasks)
{
    private const int MaxEventsPerRequest = 20_000;

    public void GoToNextAnomaly()
    {
        var violations = TimelineMarker.GetFailedVerdicts(checker.Verdicts).SelectMany(verdict => verdict.Lines).ToHashSet();
        if (AnomalyFinder.FindNext(run.Session, run.State.Cursor, violations) is not { } number)
        {
            tasks.ShowInfo(TimelineText.NoAnomaly);
            return;
        }

        if (number == run.State.Cursor)
        {
            tasks.ShowInfo(TimelineText.OnlyAnomaly);
        }

        playback.Seek(number);
        views.Select(run.Selection with { Event = number, Message = null, Key = GetEventKey(number) ?? run.Selection.Key });
    }

    /// <summary>Moves to the next failed assertion, or clears the highlight after the last failure.</summary>
    public void GoToNextFailedAssertion() => checker.StartCheck(() =>
    {
        var failed = TimelineMarker.GetFailedVerdicts(checker.Verdicts).Where(verdict => !verdict.Lines.IsEmpty).ToArray();
        if (failed.Length == 0)
        {
            tasks.ShowInfo(TimelineText.NoFailedAssertion);
        }

        ShowCounterexample(failed.ElementAtOrDefault(Array.IndexOf(failed, views.CounterexampleVerdict) + 1));
    });

    /// <summary>Highlights a counterexample's events in the Flow view and seeks to the last event.</summary>
    public void ShowCounterexample(AssertionVerdict? verdict)
    {
        views.CounterexampleVerdict = verdict;
        if (verdict is { Lines.IsEmpty: false })
        {
            views.VisibleViews = views.VisibleViews.Contains(ViewKind.Flow)
                ? views.VisibleViews
                : ViewCatalog.Toggle(views.VisibleViews, ViewKind.Flow);
            playback.Seek(verdict.Lines.Max());
            var key = verdict.Lines.Select(GetEventKey).FirstOrDefault(found => found is not null);
            views.Select(run.Selection with { Key = key ?? run.Selection.Key, ShowsAllMessages = true });
        }
    }

    /// <summary>Moves to a moment. If a client sent a request then, shows that request with its response.</summary>
    public void GoToMoment(Instant time)
    {
        var number = run.Session.EventAt(time);
        var request = run.Session.SnapshotAt(number).Operations
            .FindLast(one => one.StartedAt == time || one.EndedAt == time);
        var response = request?.StartedAt != time ? null : run.Session.ReadLog(number, MaxEventsPerRequest)
            .FirstOrDefault(entry => (entry.What as TraceEvent.ClientAnswered)?.Response.Operation == request.Id);
        playback.Seek(response?.Number ?? number);
        views.Select(run.Selection with { Operation = request?.Id, Message = null });
    }

    public void StepOperation(bool isForward)
    {
        if (run.Selection.Operation is not { } operation)
        {
            tasks.ShowInfo(TimelineText.NoOperation);
            return;
        }

        var target = isForward
            ? OperationEventFinder.FindNext(run.Session, run.State.Cursor, operation)
            : OperationEventFinder.FindPrevious(run.Session, run.State.Cursor, operation);
        if (target is { } number)
        {
            playback.Seek(number);
        }
        else
        {
            tasks.ShowInfo(TextTemplate.Format(TimelineText.NoMoreSteps, operation));
        }
    }

    /// <summary>The key that an event refers to, directly or through its operation.</summary>
    private Key? GetEventKey(long eventNumber) => run.Session.ReadLog(eventNumber, 1) is not [{ What: var what }] ? null
        : EventSubject.KeyOf(what) ?? (EventSubject.OperationOf(what) is { } id
            ? run.State.Snapshot.Operations.LastOrDefault(operation => operation.Id == id)?.Key
            : null);
}

using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Chooses the caption under a lesson's picture. A caption describes the latest event about the step's subject, and
/// disappears once the picture has moved on from that event.
/// </summary>
internal static class StepCaptionSelector
{
    /// <summary>The simulated time for which an event keeps its caption.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    private const int MaxSearchedEvents = 200;

    /// <summary>Returns the lesson's own caption for a recent event, or null if there is none.</summary>
    /// <param name="after">Only later events are considered.</param>
    public static string? FindLessonCaption(Lesson lesson, IClusterSession log, ViewerState state, long after)
    {
        var count = lesson.Captions.IsEmpty ? 0 : (int)Math.Clamp(state.Cursor - after, 0, MaxSearchedEvents);
        return log.ReadLog(state.Cursor - count + 1, count).Reverse().TakeWhile(entry => state.Now - entry.At <= MaxAge)
            .SelectMany(entry => lesson.Captions.Select(caption => caption.Of(entry, FormatContext)))
            .FirstOrDefault(text => text is not null);

        string FormatContext(ClientResponse.Read read) =>
            state.Snapshot.Operations.FindLast(one => one.Id == read.Operation)?.Key is { } key
                ? WriteNumberIndex.Get(log, key).Format(read.Context.Clock)
                : read.Context.Clock.ToString();
    }

    /// <summary>Returns the narration of a recent fault or of a recent request for the key, or null.</summary>
    /// <param name="after">Only later events are considered.</param>
    /// <param name="isRelevant">Filters the captions that belong to no request.</param>
    public static Caption? FindNarration(
        ViewerState state, Key? key, long after, Func<Caption, bool>? isRelevant = null)
    {
        // Background work, such as periodic anti-entropy, reports success too. It matters only after a command.
        var inStep = state.Captions.Reverse().TakeWhile(caption => caption.EventNumber > after).ToArray();
        var hasCommand = inStep.Any(caption => caption is { Tone: CaptionTone.Request, Operation: null });
        return inStep.TakeWhile(caption => state.Now - caption.At <= MaxAge)
            .Where(caption => caption is { Tone: not CaptionTone.Progress, IsBackground: false })
            .FirstOrDefault(caption => caption.Operation is { } id
                ? state.Snapshot.Operations.Any(one => one.Id == id && one.Key == key)
                : (hasCommand || caption.Tone != CaptionTone.Success) && isRelevant?.Invoke(caption) != false);
    }

    /// <summary>
    /// Returns true if an event belongs to a step's subject. Faults and membership commands always do, because the step
    /// or the student causes them. A node's event is about its key, or else about the peer that it reports on.
    /// If the step names several nodes, the reporting node must be one of them.
    /// </summary>
    public static bool IsAbout(LogEntry entry, LessonStep step, Key? key, StageSubject subject) => entry.What switch
    {
        TraceEvent.Started => subject.HasIncarnations,
        TraceEvent.PeerSuspected or TraceEvent.PeerStatusChanged { Status: PeerStatus.Suspect or PeerStatus.Down }
            when !subject.HasSuspicions => false,
        _ when step is LessonStep.Sandbox => true,
        WorldEvent.MessageDropped => false,
        WorldEvent or TraceEvent.ChangeStaged or TraceEvent.PlanEmptied or TraceEvent.ChangeCompleted => true,
        var what when EventSubject.KeyOf(what) is { } about => about == key || subject.Keys.Contains(about),
        var what => (key is { } shown && EventSubject.Names(what, shown))
            || (entry.Node is { } node && subject.Nodes.Contains(EventSubject.OwnerOf(what) ?? node)
                && (subject.Nodes.Count == 1 || subject.Nodes.Contains(node))),
    };
}

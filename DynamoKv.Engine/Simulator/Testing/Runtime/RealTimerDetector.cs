using System.Diagnostics.Tracing;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Notices when the thread that created the detector starts a real timer, even one that never fires.</summary>
/// <remarks>
/// Simulated time passes much faster than real time, so a test's simulated timeout usually expires before a real timer
/// can reveal itself. The runtime reports each timer to listeners on the thread that starts it. Listening slows down
/// the whole process's thread pool, so keep a detector only briefly.
/// </remarks>
internal sealed class RealTimerDetector : EventListener
{
    private const string SourceName = "System.Diagnostics.Eventing.FrameworkEventSource";
    private const EventKeywords ThreadTransfer = (EventKeywords)0x10;
    private const int TimerTransferKind = 1;

    // DynamoKv.Bunit stops this timer of bUnit before it can fire.
    private const string JavaScriptTimerOwner = "JSRuntimeInvocationHandlerBase.";

    // This timer of MudBlazor only limits the wait for a dialog's first render, which takes no real time.
    private const string DialogTimerOwner = "DialogService.ShowAsync";

    private readonly int _threadId = Environment.CurrentManagedThreadId;

    public bool HasSeenTimer { get; private set; }

    /// <summary>The methods that started the first timer, if they are known.</summary>
    public EscapeLocation? Location { get; private set; }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == SourceName)
        {
            EnableEvents(eventSource, EventLevel.Informational, ThreadTransfer);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (Environment.CurrentManagedThreadId == _threadId
            && eventData is { EventName: "ThreadTransferSend", Payload: [_, TimerTransferKind, ..] })
        {
            var owner = EscapeLocation.FindTimerOwner();
            if (owner is null || !IsHarmless(owner))
            {
                HasSeenTimer = true;
                Location ??= owner;
            }
        }
    }

    private static bool IsHarmless(EscapeLocation owner) =>
        owner.Methods.StartsWith(JavaScriptTimerOwner, StringComparison.Ordinal)
        || (owner.Library == "MudBlazor" && owner.Methods.StartsWith(DialogTimerOwner, StringComparison.Ordinal));
}

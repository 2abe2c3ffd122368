namespace DynamoKv.Web.UI.Views;

/// <summary>A read-only view of a run's playback, controlled by either the user or a presenter.</summary>
public interface IRunPlaybackView
{
    ViewerState State { get; }

    /// <summary>The events that the last cursor move passed over, oldest first. Empty after a jump.</summary>
    IReadOnlyList<LogEntry> PassedEvents { get; }

    /// <summary>The number of times the cursor has jumped. Animations restart when this count changes.</summary>
    int JumpCount { get; }

    /// <summary>The viewer's most recent client operation, or null if there is none.</summary>
    OperationId? OwnOperation => null;
}

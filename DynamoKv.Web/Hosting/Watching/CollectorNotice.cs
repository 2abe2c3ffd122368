using System.Diagnostics.Tracing;

namespace DynamoKv.Web.Hosting.Watching;

/// <summary>
/// Says once in the log that a collector does not take what it is sent: the exporter tells nobody but its event source.
/// </summary>
internal partial class CollectorNotice(ILogger<CollectorNotice> log) : EventListener
{
    /// <summary>The exporter's event source.</summary>
    public const string Source = "OpenTelemetry-Exporter-OpenTelemetryProtocol";

    private int _isSaid;

    /// <summary>Which event source is listened to.</summary>
    protected virtual string Heard => Source;

    /// <inheritdoc/>
    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == Heard)
        {
            EnableEvents(eventSource, EventLevel.Error);
        }
    }

    /// <inheritdoc/>
    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        // Called by the base constructor, too, before there is a log.
        if (log is not null && Interlocked.Exchange(ref _isSaid, 1) == 0)
        {
            Refused(log, string.Join(' ', eventData.Payload ?? []));
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Cannot send metrics and traces to the OpenTelemetry collector. "
        + "Further failures will not be logged. Cause: {Reason}")]
    private static partial void Refused(ILogger log, string reason);
}

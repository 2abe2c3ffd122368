namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>The messages that simulated runs write to the server's log.</summary>
internal static partial class SessionLogMessages
{
    // The event names appear in structured logs, so they must not change with the method names.
    [LoggerMessage(EventName = "RunBroke", Level = LogLevel.Error, Message = "Run {Run} failed with an internal error")]
    public static partial void RunFailed(ILogger logger, string run, Exception error);

    [LoggerMessage(EventName = "BeganAnew", Level = LogLevel.Warning, Message = "{Reason}")]
    public static partial void MainRunReplaced(ILogger logger, string reason);
}

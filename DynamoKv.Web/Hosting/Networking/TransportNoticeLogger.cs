using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>
/// Writes what the transport notices into the logs; what concerns security has a category of its own.
/// </summary>
internal sealed partial class TransportNoticeLogger(ILoggerFactory logs, RateLimitedSecurityLogger refusals)
{
    private const string Stranger = "unknown";

    private readonly ILogger _network = logs.CreateLogger("DynamoKv.Network");

    public void Write(TransportNotice notice)
    {
        if (notice.IsSecurity && notice.Kind != TransportNoticeKind.Fault) // whoever puts faults in has written a line of its own
        {
            refusals.Write(log => SecurityNotice(log, notice.Kind, notice.Peer?.Value ?? Stranger, notice.Sentence));
        }
        else if (notice.Kind == TransportNoticeKind.Lost)
        {
            LostNotice(_network, notice.Peer?.Value ?? Stranger, notice.Sentence); // who restarts is back soon, and that is the line
        }
        else
        {
            NetworkNotice(_network, notice.Kind, notice.Peer?.Value ?? Stranger, notice.Sentence);
        }
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "{Kind} (peer {Peer}): {Sentence}")]
    private static partial void SecurityNotice(ILogger log, TransportNoticeKind kind, string peer, string sentence);

    [LoggerMessage(EventId = 3, Level = LogLevel.Debug, Message = "Lost the connection to {Peer}: {Sentence}")]
    private static partial void LostNotice(ILogger log, string peer, string sentence);

    [LoggerMessage(EventId = 2, Level = LogLevel.Information, Message = "{Kind} (peer {Peer}): {Sentence}")]
    private static partial void NetworkNotice(ILogger log, TransportNoticeKind kind, string peer, string sentence);
}

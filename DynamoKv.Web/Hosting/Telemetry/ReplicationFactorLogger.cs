namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>
/// Logs when the cluster has too few members for N replicas, when it has enough again, and when the node's configured
/// quorum differs from the cluster's quorum.
/// </summary>
/// <param name="settings">The N, R and W that the node was started with.</param>
internal sealed partial class ReplicationFactorLogger(ILogger log, NodeId node, Quorum settings)
{
    private string? _lastLoggedShortage;
    private Quorum? _lastQuorum;

    /// <summary>Handles a change of membership or quorum. Called on the node's event loop.</summary>
    public void Update(Quorum quorum, IReadOnlyList<MemberRecord> members)
    {
        if (members.Count > 0 && quorum != _lastQuorum)
        {
            _lastQuorum = quorum;
            if (quorum != settings)
            {
                OtherNumbers(log, node.Value, FormatQuorum(settings), FormatQuorum(quorum));
            }
        }

        var count = members.Count(member => member.IsInCurrentRing);
        var shortage = count == 0 ? _lastLoggedShortage : quorum.GetShortageWarning(count);
        if (shortage == _lastLoggedShortage)
        {
            return;
        }

        _lastLoggedShortage = shortage;
        if (shortage is null)
        {
            Enough(log, quorum.N);
        }
        else
        {
            Short(log, shortage);
        }
    }

    private static string FormatQuorum(Quorum quorum) => string.Create(CultureInfo.InvariantCulture, $"N={quorum.N}, R={quorum.R}, W={quorum.W}");

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Node {Node} is configured with {Settings}, but the cluster uses {Numbers}. "
        + "The cluster's values take precedence. Use 'admin quorum' to change them.")]
    private static partial void OtherNumbers(ILogger log, string node, string settings, string numbers);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Shortage}")]
    private static partial void Short(ILogger log, string shortage);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "The cluster now has enough members to store {N} replicas of each key")]
    private static partial void Enough(ILogger log, int n);
}

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Logs when a node leaves or rejoins the cluster. A removed node warns at every startup.</summary>
internal sealed partial class FormerMemberLogger(ILogger log, NodeId node)
{
    private bool _isRemoved;

    /// <summary>Called on the node's event loop.</summary>
    public void Update(IReadOnlyList<MemberRecord> members)
    {
        var isRemoved = members.Any(member => member.Id == node && member.Phase == MemberPhase.Removed);
        if (isRemoved == _isRemoved)
        {
            return;
        }

        _isRemoved = isRemoved;
        if (isRemoved)
        {
            Former(log, node.Value);
        }
        else
        {
            Again(log, node.Value);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} is no longer a member because it left the cluster "
        + "or was removed. It owns no keys and will not contact its seeds. To rejoin, restart it with an empty data "
        + "folder and --seeds. To rejoin with its old data, which it first checks for deleted values, run "
        + "'admin plan join' and 'admin commit' on a member.")]
    private static partial void Former(ILogger log, string node);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} is a member of the cluster again")]
    private static partial void Again(ILogger log, string node);
}

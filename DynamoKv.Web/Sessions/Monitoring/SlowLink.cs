namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>A working link whose oldest undelivered message is older than the sender's request timeout.</summary>
public sealed record SlowLink(NodeId Sender, NodeId Receiver, TimeSpan Delay)
{
    private const int MaxNamed = 3;

    /// <summary>Returns the slow links that responding members report, except those to a frozen member.</summary>
    /// <remarks>A status request can time out on a slow link too, so the receiver's heartbeats also count.</remarks>
    public static SlowLink[] List(IClusterMembers session, IReadOnlyDictionary<NodeId, NodeSnapshot?> statuses) =>
    [
        .. from sender in statuses.Values.OfType<NodeSnapshot>()
           from link in session.GetSlowLinks(sender.Self)
           where statuses.GetValueOrDefault(link.Receiver) is not null
               || sender.Membership.Members.Any(peer => peer.Record.Id == link.Receiver && peer.Status == PeerStatus.Up)
           select link,
    ];

    /// <inheritdoc cref="List(IClusterMembers, IReadOnlyDictionary{NodeId, NodeSnapshot})"/>
    public static SlowLink[] List(IClusterMembers session, ClusterSnapshot cluster) =>
        session.Mode == SessionMode.Live ? List(session, StopSafety.GetStatuses(session, cluster)) : [];

    /// <summary>Returns the peers whose messages to or from a node are late, which explains a suspicion.</summary>
    public static IEnumerable<NodeId> GetPeers(IEnumerable<SlowLink> links, NodeId node) =>
        from link in links
        where link.Connects(node)
        select link.Sender == node ? link.Receiver : link.Sender;

    /// <summary>Returns one sentence that names the slowest links, or null if there are none.</summary>
    public static string? Describe(IEnumerable<SlowLink> links)
    {
        var sorted = links.OrderByDescending(link => link.Delay).ToList();
        var named = sorted.Take(MaxNamed).Select(link => $"{link.Sender} to {link.Receiver} ({link.FormatDelay()})");
        var rest = sorted.Count > MaxNamed ? $", and {sorted.Count - MaxNamed} more" : "";
        return sorted switch
        {
            [] => null,
            [var only] => $"The link from {only.Sender} to {only.Receiver} is slow ({only.FormatDelay()}).",
            _ => $"{sorted.Count} links are slow: {string.Join(", ", named)}{rest}.",
        };
    }

    public bool Connects(NodeId node) => Sender == node || Receiver == node;

    private string FormatDelay() =>
        $"{(Delay.TotalSeconds < 1 ? DurationText.Rounded(Delay) : DurationText.Coarse(Delay))} behind";
}

using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>
/// Logs the members that a node has not heard from since it started. The failure detector cannot report these members,
/// because it needs at least one heartbeat.
/// </summary>
internal sealed partial class UnreachedMemberLogger(ILogger<UnreachedMemberLogger> log, NodeSettings settings, TimeProvider time)
{
    /// <summary>The time allowed for nodes that start together to contact each other.</summary>
    private static readonly TimeSpan StartupGracePeriod = TimeSpan.FromSeconds(30);

    private string _lastLoggedMembers = "";

    public void Update(NodeSnapshot snapshot)
    {
        if (LiveTime.Now(time) - snapshot.StartedAt < StartupGracePeriod)
        {
            return;
        }

        var others = snapshot.Membership.Members.Where(member => member.Record.Id != snapshot.Self && member.Record.Phase is MemberPhase.Joined or MemberPhase.Leaving).ToList();
        var unheard = others.Where(member => member.Status == PeerStatus.Unknown).Select(member => member.Record.Id).ToList();
        var names = string.Join(", ", unheard);
        if (names == _lastLoggedMembers)
        {
            return;
        }

        _lastLoggedMembers = names;
        if (unheard.Count == 0)
        {
            AllHeard(log, snapshot.Self.Value);
        }
        else if (unheard.Count < others.Count)
        {
            SomeUnheard(log, snapshot.Self.Value, names);
        }
        else
        {
            NobodyHeard(log, snapshot.Self.Value, names, settings.DataFolder ?? "memory");
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Node {Node} has not heard from {Members} since it started. "
        + "Check that all members are running and can reach each other's ports.")]
    private static partial void SomeUnheard(ILogger log, string node, string members);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} has not heard from any other member ({Members}) "
        + "since it started. Check that all members are running and can reach each other's ports. If you meant to "
        + "create a new cluster, use --data to choose a folder other than {Folder}")]
    private static partial void NobodyHeard(ILogger log, string node, string members, string folder);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} has now heard from all members")]
    private static partial void AllHeard(ILogger log, string node);
}

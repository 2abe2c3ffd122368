using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Finds broken links and conflicting settings, for status, health, the log and the metrics.</summary>
internal sealed class PeerHealth(
    Lazy<PeerTransport> transport, ClusterGuard guard, KnownMembers members, NodeSettings settings) : IPeerHealth
{
    public IEnumerable<LinkStatus> Links => members.Members
        .Where(member => member.Id != settings.Id && member.Phase != MemberPhase.Removed)
        .Select(member => transport.Value.GetLinkStatus(member.Id));

    public IReadOnlyList<string> DuplicateWarnings => transport.Value.GetDuplicateWarnings();

    public NodeWarningKinds WarningKinds =>
        (Links.Any(link => link.IsBroken) ? NodeWarningKinds.BrokenLink : NodeWarningKinds.None)
        | (Links.Any(link => FindConflicts(link.Peer).Any())
            ? NodeWarningKinds.ConflictingSettings
            : NodeWarningKinds.None);

    // A node that is its own only founder creates a cluster whenever its data folder is empty.
    public string? SeedWarning
    {
        get
        {
            if (settings.HostOptions.Founders is not [_])
            {
                return null;
            }

            const string Risk = "so it would create a separate cluster if it lost its disk.";
            var hasPeers = Links.Any();
            if (settings.HostOptions.Contacts.Entries.IsEmpty)
            {
                var advice = hasPeers ? "Restart it with --seeds." : "If you add members, restart it with --seeds.";
                return $"{settings.Id} runs with neither seeds nor founders, {Risk} {advice}";
            }

            return hasPeers
                ? $"{settings.Id} is its own only seed or founder, {Risk} "
                    + "Restart it without --founders, and with other members in --seeds."
                : null;
        }
    }

    /// <summary>Returns each setting on which a peer disagrees, with both values.</summary>
    public IEnumerable<(string Name, string Own, string Peer)> FindConflicts(NodeId peer) =>
        from own in guard.Settings
        join other in guard.GetSettings(peer) on own.Name equals other.Name
        where own.Value != other.Value
        select (own.Name, own.Value, other.Value);

    public IEnumerable<string> GetWarnings()
    {
        foreach (var warning in DuplicateWarnings)
        {
            yield return warning;
        }

        var (self, links) = (settings.Id, Links.ToList());
        if (links.Where(link => link.IsReceiveBlocked).Select(link => link.Peer).ToList() is [_, ..] blocked)
        {
            yield return $"{self} receives no replica traffic from {string.Join(", ", blocked)}. Check that the other "
                + $"members can reach its node-to-node port ({FormatPort(transport.Value.AddressOf(self))}).";
        }

        foreach (var warning in DescribeSendErrors(self, links))
        {
            yield return warning;
        }

        var conflicts = from link in links from conflict in FindConflicts(link.Peer) group link.Peer by conflict;
        foreach (var peers in conflicts)
        {
            var (name, own, other) = peers.Key;
            yield return $"Members disagree on {name}: {own} on {self}, but {other} on {string.Join(", ", peers)}. "
                + "Restart them with the same value.";
        }
    }

    /// <summary>Describes the links that cannot send. The peers whose addresses are known share one warning.</summary>
    public static IEnumerable<string> DescribeSendErrors(NodeId self, IEnumerable<LinkStatus> links)
    {
        var byHasAddress = links.Where(link => link.SendError is not null).ToLookup(link => link.Address is not null);
        if (byHasAddress[true].ToList() is [_, ..] failing)
        {
            var peers = string.Join(", ", failing.Select(link => link.Peer));
            var ports = string.Join(", ", failing.Select(link => FormatPort(link.Address)));
            yield return $"{self} cannot send replica traffic to {peers}. " + (failing.Count == 1
                ? $"Check that {peers} is running, and that its node-to-node port ({ports}) accepts this node."
                : $"Check that they are running, and that their node-to-node ports ({ports}) accept this node.");
        }

        foreach (var link in byHasAddress[false])
        {
            yield return $"{self} cannot send replica traffic to {link.Peer}. {link.SendError}";
        }
    }

    private static string FormatPort(string? address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var url) ? url.Authority : "unknown";
}

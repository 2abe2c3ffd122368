using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>
/// Contacts the seeds and founders, so that members find each other after they have all moved. Each handshake
/// exchanges the addresses that both sides know.
/// </summary>
internal sealed partial class PeerFinder(
    PeerTransport transport, ClusterGuard guard, KnownMembers members, NodeSettings settings, TimeProvider time,
    ILogger<PeerFinder> log)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan WarningInterval = TimeSpan.FromMinutes(1);

    private volatile bool _hasTriedEveryAddress;
    private long? _warnedAt;

    /// <summary>Why a node that has just moved is not ready, or null after its first attempt.</summary>
    public string? PendingReason => !_hasTriedEveryAddress && Unlocated.Any(peer => peer.Address.Length == 0)
        ? $"Node {settings.Id} is looking for its peers at their new addresses. Try again in a moment."
        : null;

    private IEnumerable<MemberRecord> Unlocated => members.Members.Where(
        member => member.Phase != MemberPhase.Removed && transport.AddressOf(member.Id) is null);

    /// <summary>Runs until every address has responded once, or until nothing remains to be found.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        if (Unlocated.Where(peer => peer.Address.Length == 0).Select(peer => peer.Id).ToList() is [_, ..] forgotten)
        {
            AddressesForgotten(log, settings.Id.Value, string.Join(", ", forgotten));
        }

        var remaining = settings.ContactAddresses.ToList();
        while (remaining.Count > 0 && (guard.ClusterId == 0 || Unlocated.Any()))
        {
            var caller = guard.TakeRejectedCaller();
            var reached = await Task.WhenAll(remaining.Select(address => TryContactAsync(address, cancellation)));
            remaining = [.. remaining.Where((_, index) => !reached[index])];
            _hasTriedEveryAddress = true;
            if (caller is { } rejected && guard.ClusterId == 0)
            {
                WarnAboutCaller(rejected.Node, rejected.Address);
            }

            await Task.Delay(RetryInterval, time, cancellation);
        }

        _hasTriedEveryAddress = true;
    }

    private void WarnAboutCaller(NodeId caller, string address)
    {
        if (_warnedAt is not { } last || time.GetElapsedTime(last) >= WarningInterval)
        {
            _warnedAt = time.GetTimestamp();
            CallerRejected(log, settings.Id.Value, caller.Value, address.Length > 0 ? address : "its URL");
        }
    }

    private async Task<bool> TryContactAsync(string address, CancellationToken cancellation)
    {
        try
        {
            await transport.IntroduceAsync(address, cancellation);
            return guard.ClusterId != 0;
        }
        catch (SeedSilentException)
        {
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} no longer uses the stored addresses of {Peers}, "
        + "because --founders or --seeds has changed and names none of them. If these members have not moved, add "
        + "the address of one of them to --seeds.")]
    private static partial void AddressesForgotten(ILogger log, string node, string peers);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} cannot identify its cluster through its seeds or "
        + "founders, so it rejects calls from {Peer}. If that node is in the right cluster, add {Address} to --seeds "
        + "and restart this node.")]
    private static partial void CallerRejected(ILogger log, string node, string peer, string address);
}

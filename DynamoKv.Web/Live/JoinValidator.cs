using System.Text.Json;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live;

/// <summary>
/// Contacts and validates joining nodes before a join command is sent. An unresponsive joining node would block all
/// later membership changes, and a node from another cluster would merge the two clusters. Thread-safe.
/// </summary>
/// <param name="seeds">
/// Contacts a node by address, or null to skip validation if the transport does not support that.
/// </param>
internal sealed class JoinValidator(MemberDirectory members, ISeedQuestions? seeds)
{
    /// <summary>Returns one result for each node that the command would add.</summary>
    public Task<Result[]> ValidateAsync(NodeId target, NodeCommand command, CancellationToken cancellation) =>
        Task.WhenAll(GetJoiningNodes(target, command).Select(join => ProbeAsync(join.Node, join.Address, cancellation)));

    private IEnumerable<(NodeId Node, string Address)> GetJoiningNodes(NodeId target, NodeCommand command) =>
        command switch
        {
            NodeCommand.StageJoin join => [(join.Node, join.Address)],
            NodeCommand.ForgetMember { By: { } replacement } => [(replacement.Node, replacement.Address)],
            NodeCommand.ShowPlan or NodeCommand.CommitPlan when GetStatus(target)?.Membership.Plan is { } plan =>
                plan.Staged.Where(node => node.Phase == MemberPhase.Joining).Select(node => (node.Id, node.Address)),
            _ => [],
        };

    private async Task<Result> ProbeAsync(NodeId node, string address, CancellationToken cancellation)
    {
        if (seeds is null)
        {
            return default;
        }

        MemberReport response;
        try
        {
            var request = LiveJson.Serialize(new EmptyPeerRequest());
            var reply = await seeds.AskAsync(address, PeerRpcMethods.Report, request, cancellation);
            response = LiveJson.Deserialize<PeerReply<MemberReport>>(reply).Unwrap(node);
        }
        catch (SeedSilentException error)
        {
            return error.IsOtherCluster ? new Result(error.Message, null) : new Result(
                null,
                $"{error.Message} The join and all later cluster changes will wait until {node} responds at that "
                + $"address. Start {node} with --no-join.");
        }
        catch (Exception error) when (
            error is JsonException || (MemberDirectory.IsNoResponseError(error) && !cancellation.IsCancellationRequested))
        {
            return default; // The node is listening, but it cannot report its status now.
        }

        var actual = response.Said.Self;
        var refusal = actual == node
            ? CheckForOtherCluster(node, response)
            : $"The node at {address} is {actual}, not {node}. Specify the address where {node} is running.";
        return new Result(refusal, null);
    }

    private string? CheckForOtherCluster(NodeId node, MemberReport response)
    {
        var self = members.Self.Node;
        var ours = GetStatus(self)?.Membership.Members.Select(member => member.Record.Id).ToHashSet() ?? [self];
        var theirs = response.Said.Membership.Present.Select(peer => peer.Record.Id).Where(id => id != node).ToArray();
        var (keys, isOnRing) = (response.Said.Store.Keys, response.Rings is not null);
        if (theirs.Any(ours.Contains) || (theirs.Length == 0 && (keys == 0 || !isOnRing)))
        {
            return null;
        }

        var contents = theirs.Length > 0 ? string.Join(", ", theirs)
            : keys == 1 ? "1 key"
            : string.Create(CultureInfo.InvariantCulture, $"{keys:N0} keys");
        return $"{node} already belongs to a separate cluster with {contents}, so adding it would merge the two "
            + $"clusters. Stop {node}, then restart it with an empty data folder and --seeds.";
    }

    private NodeSnapshot? GetStatus(NodeId node) => members.Read(node, member => member.Snapshot);

    /// <summary>The result of checking one joining node.</summary>
    /// <param name="RejectionReason">The reason why the node must not join, or null.</param>
    /// <param name="Warning">A warning to show the administrator before the node joins, or null.</param>
    public readonly record struct Result(string? RejectionReason, string? Warning);
}

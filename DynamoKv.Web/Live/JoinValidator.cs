using System.Collections.Concurrent;
using System.Text.Json;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live;

/// <summary>
/// Contacts and validates joining nodes before a join command is sent. An unresponsive joining node would block all
/// later membership changes, and a node from another cluster would merge the two clusters. Thread-safe.
/// </summary>
/// <param name="seeds">
/// Contacts a node by address, or null to skip validation if the transport does not support that.
/// </param>
internal sealed class JoinValidator(MemberDirectory members, ISeedRequestSender? seeds)
{
    // A planned join cannot adopt the node's rack anymore, so a missing rack counts as a specified value.
    private const string NoRack = "an empty rack";

    // Only nodes that responded under their own name are added, so this grows no faster than the list of members.
    private readonly ConcurrentDictionary<NodeId, DiskUsage> _disks = new();

    // Only administrators add entries, and discarding a plan removes them.
    private readonly ConcurrentDictionary<NodeId, string> _warnings = new();

    /// <summary>Returns the disk space that a node reported when it was last validated, if it did.</summary>
    public DiskUsage? GetDiskUsage(NodeId node) => _disks.TryGetValue(node, out var disk) ? disk : null;

    /// <summary>Returns the warning that a node did not respond when it was last validated, if it did not.</summary>
    public string? GetWarning(NodeId node) => _warnings.TryGetValue(node, out var warning) ? warning : null;

    /// <summary>Returns one result for each node that the command would add.</summary>
    public Task<Result[]> ValidateAsync(NodeId target, NodeCommand command, CancellationToken cancellation)
    {
        if (command is NodeCommand.ClearPlan)
        {
            _warnings.Clear();
        }

        return command is NodeCommand.ForgetMember { By: { } replacement } removal
            ? Task.WhenAll([ProbeAsync(target, replacement, removal.Node, cancellation)])
            : Task.WhenAll(GetJoiningNodes(target, command).Select(
                join => ProbeAsync(target, join, replaced: null, cancellation)));
    }

    private IEnumerable<NodeCommand.StageJoin> GetJoiningNodes(NodeId target, NodeCommand command) =>
        command switch
        {
            NodeCommand.StageJoin join => [join],
            NodeCommand.ShowPlan or NodeCommand.CommitPlan when GetStatus(target)?.Membership.Plan is { } plan =>
                plan.Staged.Where(node => node.Phase == MemberPhase.Joining).Select(node =>
                    new NodeCommand.StageJoin(default, node.Id, node.Address, node.Tokens, node.Rack ?? NoRack)),
            _ => [],
        };

    private async Task<Result> ProbeAsync(
        NodeId target, NodeCommand.StageJoin join, NodeId? replaced, CancellationToken cancellation)
    {
        var (node, address) = (join.Node, join.Address);
        if (seeds is null)
        {
            return default;
        }

        _disks.TryRemove(node, out _);
        _warnings.TryRemove(node, out _);
        MemberReport response;
        try
        {
            var request = LiveJson.Serialize(new EmptyPeerRequest());
            var reply = await seeds.AskAsync(address, PeerRpcMethods.Report, request, cancellation);
            response = LiveJson.Deserialize<PeerReply<MemberReport>>(reply).Unwrap(node);
        }
        catch (SeedSilentException error) when (error.IsOtherCluster || error.IsTooOld)
        {
            return new Result(error.Message, null);
        }
        catch (SeedSilentException error) when (replaced is not null && !IsMemberAt(target, node, address))
        {
            // The removal cannot be undone, so a warning would come too late.
            return new Result(
                $"Node {node} did not respond, so {replaced} was not replaced. {error.Message} If {node} is not "
                + "running, start it with --no-join.",
                null);
        }
        catch (SeedSilentException error) when (join.Rack is null && RequiresRack(target))
        {
            // The planner would report only the missing rack, which the node itself would have supplied.
            return new Result(
                $"Node {node} did not respond. {error.Message} Check the address, or start {node} with --no-join. To "
                + "plan the join before the node runs, specify its rack.",
                null);
        }
        catch (SeedSilentException error)
        {
            var warning = $"Node {node} did not respond. {error.Message} The join and all later cluster changes will "
                + $"wait until {node} responds at that address. Check the address, or start {node} with --no-join.";
            _warnings[node] = warning;
            return new Result(null, warning);
        }
        catch (Exception error) when (
            error is JsonException || (MemberDirectory.IsNoResponseError(error) && !cancellation.IsCancellationRequested))
        {
            return default; // The node is listening, but it cannot report its status now.
        }

        return CheckReport(join, response);
    }

    private Result CheckReport(NodeCommand.StageJoin join, MemberReport response)
    {
        var (node, address, actual) = (join.Node, join.Address, response.Said.Self);
        if (actual == node && response.Disk is { } disk)
        {
            _disks[node] = disk;
        }

        var refusal = actual == node
            ? CheckForOtherCluster(node, response)
            : $"The node at {address} is {actual}, not {node}. Specify the address where {node} is running.";
        return refusal is null ? ApplyOwnSettings(join, response) : new Result(refusal, null);
    }

    /// <summary>The node's --rack and --tokens replace defaults, but must agree with what the user specified.</summary>
    private static Result ApplyOwnSettings(NodeCommand.StageJoin join, MemberReport own)
    {
        var (tokens, rack) = (own.Tokens ?? join.Tokens, own.Rack ?? join.Rack);
        var conflict = tokens != join.Tokens && !join.HasDefaultTokens ? $"--tokens {tokens}, not {join.Tokens}"
            : rack != join.Rack && join.Rack is not null && !join.HasInheritedRack ? $"--rack {rack}, not {join.Rack}"
            : null;
        return conflict is null
            ? new Result(null, null, join with { Tokens = tokens, Rack = rack })
            : new Result(
                $"{join.Node} was started with {conflict}. Specify the node's own value, or restart the node with the "
                + "value that you want. If the join is already planned, run 'admin clear' first.",
                null);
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

    private bool IsMemberAt(NodeId planner, NodeId node, string address) =>
        GetStatus(planner)?.Membership.Present
            .Any(one => one.Record.Id == node && one.Record.Address == address) == true;

    private bool RequiresRack(NodeId planner) =>
        MembershipRules.RequiresRack(GetStatus(planner)?.Membership.Members.Select(member => member.Record) ?? []);

    private NodeSnapshot? GetStatus(NodeId node) => members.Read(node, member => member.Snapshot);

    /// <summary>The result of checking one joining node.</summary>
    /// <param name="RejectionReason">The reason why the node must not join, or null.</param>
    /// <param name="Warning">A warning to show the administrator before the node joins, or null.</param>
    /// <param name="Join">The join with the node's own rack and tokens, or null if they are unknown.</param>
    public readonly record struct Result(string? RejectionReason, string? Warning, NodeCommand.StageJoin? Join = null);
}

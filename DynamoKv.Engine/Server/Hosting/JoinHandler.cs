using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Handles join requests by staging and committing one join at a time, provided that no other membership change is in
/// progress. Idempotent: a repeated request from the same address is accepted.
/// </summary>
internal sealed class JoinHandler(INodeHost host) : IPeerRequestHandler, IDisposable
{
    private static readonly TimeSpan ConnectBackTimeout = TimeSpan.FromSeconds(3);

    private readonly SemaphoreSlim _joinLock = new(1, 1);

    /// <summary>
    /// Connects back to a joining node and returns the node ID at its address. An unreachable member would block all
    /// later membership changes. If null, the check is skipped.
    /// </summary>
    public Func<NodeId, string, CancellationToken, Task<NodeId>>? CallBack { get; init; }

    /// <inheritdoc/>
    public async Task<ReadOnlyMemory<byte>> AnswerAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
    {
        if (JoinRequest.Decode(question.Span) is not { } join)
        {
            return new JoinResponse(JoinOutcome.Refused, $"{host.Id} could not parse the join request from {asker}.").Encode();
        }

        if (join.Node != asker.Value)
        {
            return new JoinResponse(
                JoinOutcome.Refused,
                $"{asker} cannot send a join request on behalf of {join.Node}. Each node must send its own request.").Encode();
        }

        await _joinLock.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            return (await ProcessJoinAsync(asker, join, cancellation).ConfigureAwait(false)).Encode();
        }
        catch (Exception busy) when (busy is NodeBusyException or NodeStoppedException)
        {
            return new JoinResponse(JoinOutcome.Wait, busy.Message).Encode();
        }
        finally
        {
            _joinLock.Release();
        }
    }

    /// <inheritdoc/>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, [EnumeratorCancellation] CancellationToken cancellation)
    {
        yield return await AnswerAsync(asker, subject, question, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public void Dispose() => _joinLock.Dispose();

    private async Task<JoinResponse> ProcessJoinAsync(NodeId node, JoinRequest join, CancellationToken cancellation)
    {
        var membership = await host.LookAsync(localNode => localNode.MembershipSnapshot(), cancellation).ConfigureAwait(false);
        if (membership.Plan is { Quorum: null, Staged: [{ Phase: MemberPhase.Joining } only] } && only.Id == node && only.Address == join.Address)
        {
            // An earlier attempt staged this join, but the node was overloaded or stopped before the commit.
            await host.SendCommandAsync(new NodeCommand.ClearPlan(default), CancellationToken.None).ConfigureAwait(false);
            membership = membership with { Plan = null };
        }

        if (TryDecideFromMembership(membership, node, join) is { } decided)
        {
            return decided;
        }

        if (await CheckReachabilityAsync(node, join.Address, cancellation).ConfigureAwait(false) is { } problem)
        {
            return new JoinResponse(JoinOutcome.Refused, problem);
        }

        // This is the last point to honor cancellation, because an abandoned plan would block all later joins.
        cancellation.ThrowIfCancellationRequested();
        var staged = await host.SendCommandAsync(
            new NodeCommand.StageJoin(default, node, join.Address, join.Tokens, join.Rack), CancellationToken.None).ConfigureAwait(false);
        if (staged is CommandAnswer.Refused refused)
        {
            return new JoinResponse(JoinOutcome.Refused, refused.Reason);
        }

        // An administrator may have staged a change while this node was calling back.
        var plan = (staged as CommandAnswer.PlanShown)?.Plan;
        if (plan is { ChangeCount: > 1 })
        {
            return WaitForAdministrator();
        }

        var commit = new NodeCommand.CommitPlan(default) { PlanId = plan?.Id };
        var committed = await host.SendCommandAsync(commit, CancellationToken.None).ConfigureAwait(false);
        if (committed is not CommandAnswer.Refused commitRejection)
        {
            return new JoinResponse(JoinOutcome.Accepted, $"{host.Id} added {node} to the cluster. Keys are being transferred to {node}.");
        }

        await host.SendCommandAsync(new NodeCommand.ClearPlan(default), CancellationToken.None).ConfigureAwait(false);

        // Usually a concurrent join through another member caused the rejection. The rejection text is meant for
        // administrators, so try to give the joining node a better reason.
        membership = await host.LookAsync(localNode => localNode.MembershipSnapshot(), cancellation).ConfigureAwait(false);
        return TryDecideFromMembership(membership, node, join) ?? new JoinResponse(JoinOutcome.Wait, commitRejection.Reason);
    }

    private async Task<string?> CheckReachabilityAsync(NodeId node, string address, CancellationToken cancellation)
    {
        if (CallBack is null)
        {
            return null;
        }

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(ConnectBackTimeout);
        try
        {
            var respondingNode = await CallBack(node, address, timeout.Token).ConfigureAwait(false);
            return respondingNode == node
                ? null
                : $"The node at {address} is {respondingNode}, not {node}. Set --DynamoKv:Node:Address to the address where {node} can be reached.";
        }
        catch (SeedSilentException error) when (error.IsTooOld)
        {
            return error.Message;
        }
        catch (Exception error) when (error is SeedSilentException || (error is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            var reason = error is SeedSilentException ? error.Message : $"There was no response within {ConnectBackTimeout.TotalSeconds:0} s.";
            return $"{host.Id} cannot connect back to {node} at {address}. {reason} Allow the other members to reach the node-to-node port of {node}, "
                + $"or set --DynamoKv:Node:Address to the address where {node} can be reached.";
        }
    }

    // Returns a response if the current membership is enough to decide, or null if the join must be attempted.
    private JoinResponse? TryDecideFromMembership(MembershipSnapshot membership, NodeId node, JoinRequest join)
    {
        foreach (var (record, status, _, _, _, _) in membership.Members)
        {
            if (record.Id == node && record.Phase != MemberPhase.Removed)
            {
                // If the member is down, a reachable node with the same ID may take over from a new address.
                return record.Address == join.Address || record.Address.Length == 0 || status is PeerStatus.Down
                    ? new JoinResponse(JoinOutcome.Accepted, $"{node} is already a member.")
                    : new JoinResponse(
                        JoinOutcome.Refused,
                        $"{node} cannot join from {join.Address} because it is already a member at {record.Address}. "
                        + "Choose a different node ID, or stop the existing node first.");
            }
        }

        return membership.Members.IsEmpty ? new JoinResponse(JoinOutcome.Wait, $"{host.Id} is not a member of a cluster yet.")
            : !membership.WaitingFor.IsEmpty ? new JoinResponse(JoinOutcome.Wait, $"Another cluster change is in progress and is waiting for {string.Join(", ", membership.WaitingFor)}.")
            : membership.Plan is not null ? WaitForAdministrator()
            : null;
    }

    private JoinResponse WaitForAdministrator() => new(
        JoinOutcome.Wait,
        $"{host.Id} has an uncommitted cluster plan. An administrator must commit or clear the plan.");
}

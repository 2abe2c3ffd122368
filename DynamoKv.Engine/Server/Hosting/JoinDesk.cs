using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Stages and commits the join of whoever asks, one at a time, while no other change is under way. Asking again is
/// harmless: a member at the same address is told that it is one.
/// </summary>
/// <param name="host">The member.</param>
public sealed class JoinDesk(INodeHost host) : IPeerAnswers, IDisposable
{
    private static readonly TimeSpan CallBackWithin = TimeSpan.FromSeconds(3);

    private readonly SemaphoreSlim _one = new(1, 1);

    /// <summary>
    /// Finds out who answers at a newcomer's node port; one whom nobody can call would hold up every later change. Null:
    /// nobody is called back.
    /// </summary>
    public Func<NodeId, string, CancellationToken, Task<NodeId>>? CallBack { get; init; }

    /// <inheritdoc/>
    public async Task<ReadOnlyMemory<byte>> AnswerAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
    {
        if (JoinQuestion.Decode(question.Span) is not { } join)
        {
            return new JoinAnswer(JoinOutcome.Refused, $"{host.Id} does not understand how {asker} asks to join.").Encode();
        }

        if (join.Node != asker.Value)
        {
            return new JoinAnswer(JoinOutcome.Refused, $"{asker} can't ask for {join.Node} to join: each node asks for itself.").Encode();
        }

        await _one.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            return (await DecideAsync(asker, join, cancellation).ConfigureAwait(false)).Encode();
        }
        catch (Exception busy) when (busy is NodeBusyException or NodeStoppedException)
        {
            return new JoinAnswer(JoinOutcome.Wait, busy.Message).Encode();
        }
        finally
        {
            _one.Release();
        }
    }

    /// <inheritdoc/>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, [EnumeratorCancellation] CancellationToken cancellation)
    {
        yield return await AnswerAsync(asker, subject, question, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public void Dispose() => _one.Dispose();

    private async Task<JoinAnswer> DecideAsync(NodeId node, JoinQuestion join, CancellationToken cancellation)
    {
        var known = await host.LookAsync(look => look.MembershipSnapshot(), cancellation).ConfigureAwait(false);
        if (known.Plan is { Quorum: null, Staged: [{ Phase: MemberPhase.Joining } only] } && only.Id == node && only.Address == join.Address)
        {
            // This very join was begun, and the node was too busy or stopped before it was committed.
            await host.SendCommandAsync(new NodeCommand.ClearPlan(default), CancellationToken.None).ConfigureAwait(false);
            known = known with { Plan = null };
        }

        if (Known(known, node, join) is { } decided)
        {
            return decided;
        }

        if (await UnreachableAsync(node, join.Address, cancellation).ConfigureAwait(false) is { } problem)
        {
            return new JoinAnswer(JoinOutcome.Refused, problem);
        }

        // Whoever asked may give up meanwhile and ask again: a plan that is left open would hold up every join.
        cancellation.ThrowIfCancellationRequested();
        var staged = await host.SendCommandAsync(
            new NodeCommand.StageJoin(default, node, join.Address, join.Tokens, join.Rack), CancellationToken.None).ConfigureAwait(false);
        if (staged is CommandAnswer.Refused refused)
        {
            return new JoinAnswer(JoinOutcome.Refused, refused.Reason);
        }

        var committed = await host.SendCommandAsync(new NodeCommand.CommitPlan(default), CancellationToken.None).ConfigureAwait(false);
        if (committed is not CommandAnswer.Refused later)
        {
            return new JoinAnswer(JoinOutcome.Accepted, $"{host.Id} has made {node} a member: keys are on their way to it.");
        }

        await host.SendCommandAsync(new NodeCommand.ClearPlan(default), CancellationToken.None).ConfigureAwait(false);

        // Mostly another join was first, through another member: the refusal's advice is for administrators.
        known = await host.LookAsync(look => look.MembershipSnapshot(), cancellation).ConfigureAwait(false);
        return Known(known, node, join) ?? new JoinAnswer(JoinOutcome.Wait, later.Reason);
    }

    private async Task<string?> UnreachableAsync(NodeId node, string address, CancellationToken cancellation)
    {
        if (CallBack is null)
        {
            return null;
        }

        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(CallBackWithin);
        try
        {
            var there = await CallBack(node, address, patience.Token).ConfigureAwait(false);
            return there == node ? null : $"At {address} answers {there}, not {node}: say with --DynamoKv:Node:Address where {node} is reached.";
        }
        catch (Exception silent) when (silent is SeedSilentException || (silent is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            var why = silent is SeedSilentException ? silent.Message : $"Nobody answered within {CallBackWithin.TotalSeconds:0} s.";
            return $"{host.Id} can't call {node} back at {address}: open its node port for the other members, or say with --DynamoKv:Node:Address where it is reached. {why}";
        }
    }

    // What is decided without a change; null: the change has to be tried.
    private JoinAnswer? Known(MembershipSnapshot known, NodeId node, JoinQuestion join)
    {
        foreach (var (record, status, _, _, _, _) in known.Members)
        {
            if (record.Id == node && record.Phase != MemberPhase.Removed)
            {
                // Its machine may be gone: whoever comes with its name and is called back has its place.
                return record.Address == join.Address || record.Address.Length == 0 || status is PeerStatus.Down
                    ? new JoinAnswer(JoinOutcome.Accepted, $"{node} is a member already.")
                    : new JoinAnswer(JoinOutcome.Refused, $"{node} is a member at {record.Address}, not at {join.Address}: choose another id, or stop it there first.");
            }
        }

        if (known.Numbers is { Step: > 0 } && !join.KnowsNumbers)
        {
            return new JoinAnswer(JoinOutcome.Refused, $"This cluster has changed its N, R and W, which the version of {node} does not understand: upgrade it first.");
        }

        return known.Members.IsEmpty ? new JoinAnswer(JoinOutcome.Wait, $"{host.Id} belongs to no cluster yet.")
            : !known.WaitingFor.IsEmpty ? new JoinAnswer(JoinOutcome.Wait, $"A change is under way and waits for {string.Join(", ", known.WaitingFor)}.")
            : known.Plan is not null ? new JoinAnswer(JoinOutcome.Wait, $"An administrator's plan is open at {host.Id}: commit or clear it.")
            : null;
    }
}

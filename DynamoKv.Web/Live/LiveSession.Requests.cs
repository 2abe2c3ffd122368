// The part of a live session that lets clients and administrators in.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

internal sealed partial class LiveSession
{
    /// <summary>
    /// Whoever names no other member is served by this one's host: the picture is not needed, and nobody is asked for
    /// it.
    /// </summary>
    public IDataClient ClientAt(NodeId? via) => via is { } named && named != _host.Id ? new ClientOfNode(this, named) : _local;

    /// <inheritdoc/>
    public IOperationWatch? Watch => _local.Watch;

    /// <summary>A client's request enters at this member, unless another one is named.</summary>
    public Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        ExplainedAsync(via ?? _host.Id, member => member.SubmitAsync(request, cancellation));

    /// <inheritdoc/>
    public async Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation)
    {
        var found = await Task.WhenAll(Newcomers(node, command).Select(newcomer => LookAtAsync(newcomer.Node, newcomer.Address, cancellation)));
        if (command is not NodeCommand.ShowPlan && found.Select(one => one.Refusal).FirstOrDefault(why => why is not null) is { } refusal)
        {
            return new CommandAnswer.Refused(command.Number, refusal);
        }

        var answer = await OrderAsync(node, command, cancellation);
        var remarks = string.Concat(found.Select(one => one.Refusal ?? one.Warning).OfType<string>().Select(remark => " " + remark));
        return answer switch
        {
            CommandAnswer.PlanShown shown => shown with { Message = shown.Message + remarks },
            CommandAnswer.Done done => done with { Message = done.Message + remarks },
            _ => answer,
        };
    }

    private async Task<CommandAnswer> OrderAsync(NodeId node, NodeCommand command, CancellationToken cancellation)
    {
        var answer = await ExplainedAsync(node, async member =>
        {
            using var late = new CancellationTokenSource(_options.CommandTimeout, _time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, late.Token);
            try
            {
                return await member.SendCommandAsync(command, either.Token);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                throw new PeerSilentException(node, $"{node} did not respond within {_options.CommandTimeout.TotalSeconds:0} s.");
            }
        });
        await AskAgainAsync(node);
        return answer;
    }

    /// <inheritdoc/>
    public async ValueTask<MerkleNode?> MerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) =>
        await AnswerOrNullAsync(node, client => client.MerkleTreeAsync(position, levels, cancellation), cancellation);

    /// <summary>What a member answers; default: it does not.</summary>
    internal async Task<T?> AnswerOrNullAsync<T>(NodeId node, Func<IMemberClient, Task<T>> ask, CancellationToken cancellation)
    {
        try
        {
            return Known(node, member => member.Client) is { } client ? await ask(client) : default;
        }
        catch (Exception silent) when (IsSilence(silent) && !cancellation.IsCancellationRequested)
        {
            return default;
        }
    }

    /// <summary>What a command has changed is to be seen by whoever looks next.</summary>
    private Task AskAgainAsync(NodeId node) => Known(node, PollAsync) ?? Task.CompletedTask;

    private IMemberClient Checked(NodeId node)
    {
        lock (_gate)
        {
            return _members.GetValueOrDefault(node)?.Client
                ?? throw new ArgumentException($"Unknown node '{node}'. The nodes in this cluster are {string.Join(", ", _members.Keys)}.");
        }
    }

    /// <summary>What a member answers, its troubles in the words of sessions.</summary>
    private async Task<T> ExplainedAsync<T>(NodeId node, Func<IMemberClient, Task<T>> ask)
    {
        try
        {
            return await ask(Checked(node));
        }
        catch (NodeBusyException busy)
        {
            throw new NodeDownException(busy.Message);
        }
        catch (NodeStoppedException stopped)
        {
            throw new NodeSilentException(stopped.Message);
        }
        catch (PeerSilentException silent)
        {
            throw new NodeSilentException($"{silent.Message} It is not known whether {node} completed the request.");
        }
    }
}

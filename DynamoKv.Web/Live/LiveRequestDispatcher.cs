using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

/// <summary>
/// Sends client requests and admin commands to the members of a live cluster, and translates transport errors into the
/// standard session exceptions. Thread-safe.
/// </summary>
internal sealed class LiveRequestDispatcher(
    MemberDirectory members, MemberPoller poller, JoinValidator joins, LiveOptions options, TimeProvider time)
{
    public Task<ClientResponse> SubmitAsync(NodeId node, ClientRequest request, CancellationToken cancellation) =>
        CallAsync(node, client => client.SubmitAsync(request, cancellation));

    public async Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation)
    {
        // The preview of a removal gets the same checks as the removal.
        NodeCommand subject = command is NodeCommand.ShowPlan { Removal: { } previewed } ? previewed : command;
        var checks = await joins.ValidateAsync(node, subject, cancellation);
        var refusal = checks.Select(check => check.RejectionReason).FirstOrDefault(reason => reason is not null);
        if (refusal is not null && subject is not NodeCommand.ShowPlan)
        {
            return new CommandAnswer.Refused(command.Number, refusal);
        }

        var resolved = (command, checks) switch
        {
            (NodeCommand.StageJoin, [{ Join: { } join }]) => join,
            (NodeCommand.ForgetMember lost, [{ Join: { } join }]) => lost with { By = join },
            (NodeCommand.ShowPlan { Removal: { } lost } show, [{ Join: { } join }]) =>
                show with { Removal = lost with { By = join } },
            _ => command,
        };
        var response = await CallAsync(node, client => SendWithTimeoutAsync(client, resolved, cancellation));
        await poller.RefreshMemberAsync(node);
        var remarks = checks.Select(check => check.RejectionReason ?? check.Warning).OfType<string>();
        return response switch
        {
            CommandAnswer.PlanShown shown => shown with { Message = string.Join('\n', remarks.Append(shown.Message)) },
            CommandAnswer.Done done => done with { Message = string.Join(' ', remarks.Prepend(done.Message)) },
            _ => response,
        };
    }

    private async Task<CommandAnswer> SendWithTimeoutAsync(
        IMemberClient client, NodeCommand command, CancellationToken cancellation)
    {
        using var timeout = new CancellationTokenSource(options.CommandTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        try
        {
            return await client.SendCommandAsync(command, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new PeerSilentException(
                client.Node, $"{client.Node} did not respond within {options.CommandTimeout.TotalSeconds:0} s.");
        }
    }

    private async Task<T> CallAsync<T>(NodeId node, Func<IMemberClient, Task<T>> call)
    {
        try
        {
            return await call(members.GetClient(node));
        }
        catch (NodeBusyException error)
        {
            throw new NodeDownException(error.Message);
        }
        catch (NodeStoppedException error)
        {
            throw new NodeUnresponsiveException(error.Message);
        }
        catch (PeerSilentException error)
        {
            throw new NodeUnresponsiveException($"{error.Message} It is not known whether {node} completed the request.");
        }
    }
}

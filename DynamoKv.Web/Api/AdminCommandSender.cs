using DynamoKv.Web.Api.Diagnostics;

namespace DynamoKv.Web.Api;

/// <summary>Sends admin commands to nodes and converts their responses for the API.</summary>
internal static class AdminCommandSender
{
    /// <summary>Sends a command to one node. A rejected command results in a 409 response.</summary>
    public static async Task<CommandAnswer> SendAsync(ApiRequestContext call, NodeId node, NodeCommand command)
    {
        var response = await call.Session.SendCommandAsync(node, command, call.CancellationToken);
        return response is CommandAnswer.Refused refused ? throw new ApiException(StatusCodes.Status409Conflict, refused.Reason) : response;
    }

    public static string FormatMessage(CommandAnswer response) => response switch
    {
        CommandAnswer.Done done => done.Message,
        CommandAnswer.Refused refused => refused.Reason,
        CommandAnswer.PlanShown shown => shown.Message,
        CommandAnswer.Compared compared => MerkleDtoMapper.FormatSummary(compared.Comparison),
    };

    /// <summary>
    /// Sends a command to several nodes in parallel and reports failures in the replies. If there is only one node, a
    /// failure throws instead.
    /// </summary>
    public static async Task<IReadOnlyList<NodeReply>> SendAsync(ApiRequestContext call, NodeId[] nodes, NodeCommand command) =>
        nodes is [var only]
            ? [new NodeReply(only.Value, true, FormatMessage(await SendAsync(call, only, command)))]
            : await Task.WhenAll(nodes.Select(node => GetReplyAsync(call, node, command)));

    private static async Task<NodeReply> GetReplyAsync(ApiRequestContext call, NodeId node, NodeCommand command)
    {
        try
        {
            var response = await call.Session.SendCommandAsync(node, command, call.CancellationToken);
            return new NodeReply(node.Value, response is not CommandAnswer.Refused, FormatMessage(response));
        }
        catch (NodeUnresponsiveException silent)
        {
            return new NodeReply(node.Value, null, silent.Message);
        }
        catch (NodeDownException down)
        {
            return new NodeReply(node.Value, false, down.Message);
        }
    }
}

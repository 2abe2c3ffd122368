using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The admin commands that remove or replace a permanently failed node.</summary>
internal static class AdminDeadNodeCommands
{
    private const string Route = "/api/v1/cluster/forget";

    public static Task<int> ForgetAsync(AdminCommandContext call) => ConfirmAndSendAsync(call, call.Arguments[0], new Dictionary<string, object>());

    public static Task<int> ReplaceAsync(AdminCommandContext call)
    {
        var replacement = AdminChangeCommands.BuildJoinRequest(call, call.Arguments[1], call.Arguments[2]);
        replacement.Remove("node_id");
        replacement["by"] = call.Arguments[1];
        return ConfirmAndSendAsync(call, call.Arguments[0], replacement);
    }

    private static async Task<int> ConfirmAndSendAsync(AdminCommandContext call, string deadNode, Dictionary<string, object> body)
    {
        if (await ReadConfirmationAsync(call, deadNode) != deadNode)
        {
            throw new SettingException(
                $"Confirmation is required because any data stored only on {deadNode} will "
                + $"be lost. Nothing was changed. To proceed, add '--confirm {deadNode}'.");
        }

        body["node_id"] = deadNode;
        body["confirm"] = deadNode;
        return await call.PrintResponseAsync(await call.Client.PostAsync(Route, body), AdminTables.WriteMessage);
    }

    private static async Task<string?> ReadConfirmationAsync(AdminCommandContext call, string deadNode)
    {
        if (call.GetOption("confirm") is not null || Console.IsInputRedirected)
        {
            return call.GetOption("confirm");
        }

        await call.ErrorOutput.WriteAsync($"Any data stored only on {deadNode} will be lost. Type the node's name to confirm: ");
        return (await Console.In.ReadLineAsync())?.Trim();
    }
}

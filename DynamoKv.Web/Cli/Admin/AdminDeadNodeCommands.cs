using System.Text.Json;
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
        var exitCode = await call.PrintResponseAsync(await call.Client.PostAsync(Route, body), AdminTables.WriteMessage);
        await RepeatInMixedClusterAsync(call, deadNode);
        return exitCode;
    }

    // Releases before 0.7.0 neither send nor receive the decision by gossip, so each member needs the command.
    private static async Task RepeatInMixedClusterAsync(AdminCommandContext call, string deadNode)
    {
        try
        {
            var running = (await call.Client.GetAsync("/gossip/members")).GetProperty("cluster_members").EnumerateObject()
                .Where(member => member.Name != deadNode && GetVersion(member.Value) is not null).ToList();
            if (running.DistinctBy(member => GetVersion(member.Value)).Count() > 1)
            {
                foreach (var member in running)
                {
                    await RepeatAsync(call, deadNode, member.Name);
                }
            }
        }
        catch (Exception error) when (error is ServerUnreachableException or RequestRejectedException)
        {
            await call.WarnAsync($"{error.Message} If the members run different releases, repeat the command.");
        }
    }

    private static async Task RepeatAsync(AdminCommandContext call, string deadNode, string member)
    {
        try
        {
            await call.Client.PostAsync(
                $"{Route}?via={Uri.EscapeDataString(member)}", new { node_id = deadNode, confirm = deadNode });
        }
        catch (RequestRejectedException error)
        {
            await call.WarnAsync($"The members run different releases, and {member} did not accept the removal. "
                + $"{error.Message} If the change keeps waiting for {deadNode}, repeat the command.");
        }
    }

    private static string? GetVersion(JsonElement member) =>
        member.TryGetProperty("version", out var version) ? version.GetString() : null;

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

using System.Text.Json;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Implements the admin commands that change a cluster: plan, quorum, commit, clear and repair.</summary>
internal static class AdminChangeCommands
{
    public static async Task<int> PlanAsync(AdminCommandContext call)
    {
        if (call.Arguments is not ["join", ..] && (call.HasOption("tokens") || call.HasOption("rack")))
        {
            throw new SettingException("--tokens and --rack apply only to 'plan join <id> <address>'.");
        }

        switch (call.Arguments)
        {
            case []:
                break;
            case ["join", var id, var address]:
                await call.Client.PostAsync("/api/v1/cluster/join", BuildJoinRequest(call, id, address));
                break;
            case ["leave", var id]:
                await call.Client.PostAsync("/api/v1/cluster/leave", new { node_id = id });
                break;
            default:
                throw new SettingException(
                    "Invalid arguments. Expected 'plan', 'plan join <id> <address>' "
                    + $"or 'plan leave <id>'. {SpellingSuggestions.FormatHelpHint("admin plan")}");
        }

        return await call.PrintResponseAsync(await call.Client.PostAsync("/api/v1/cluster/plan", null), AdminTables.WritePlan);
    }

    public static async Task<int> ShowOrPlanQuorumAsync(AdminCommandContext call)
    {
        if (call.Arguments is [])
        {
            return await call.GetAndPrintAsync("/api/v1/cluster/quorum", AdminTables.WriteQuorum);
        }

        int[] counts = [.. call.Arguments.Select(argument => int.TryParse(argument, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? count
            : throw new SettingException(
                $"'{argument}' is not a valid number. Expected 'quorum <n> <r> <w>', for example 'quorum 3 2 2'."))];
        if (counts is not [var n, var r, var w])
        {
            throw new SettingException(
                "Wrong number of arguments. Expected 'quorum' or 'quorum <n> <r> <w>'. "
                + SpellingSuggestions.FormatHelpHint("admin quorum"));
        }

        if (new Quorum(n, r, w).Validate() is { } problem)
        {
            throw new SettingException($"Invalid quorum N={n}, R={r}, W={w}: {problem}");
        }

        await call.Client.PostAsync("/api/v1/cluster/quorum", new { n, r, w });
        return await call.PrintResponseAsync(await call.Client.PostAsync("/api/v1/cluster/plan", null), AdminTables.WritePlan);
    }

    public static async Task<int> CommitPlanAsync(AdminCommandContext call)
    {
        var planId = call.GetOption("plan");
        if (planId is not null && !MembershipPlanId.IsWellFormed(planId))
        {
            throw new SettingException($"Invalid value '{planId}' for --plan. Use the ID that 'admin plan' prints.");
        }

        var giveUp = call.GetOption("give-up");
        if (giveUp is not null && PlanConsent.Parse(giveUp) is null)
        {
            throw new SettingException(
                $"Invalid value '{giveUp}' for --give-up. Use the node names that 'admin plan' prints.");
        }

        string?[] parameters = [planId is null ? null : $"plan={planId}", giveUp is null ? null : $"give_up={giveUp}"];
        var query = string.Join('&', parameters.OfType<string>());
        var response = await call.Client.PostAsync($"/api/v1/cluster/commit?{query}".TrimEnd('?'), null);
        return await call.PrintResponseAsync(response, AdminTables.WriteMessage);
    }

    public static async Task<int> ClearPlanAsync(AdminCommandContext call)
    {
        var response = await call.Client.PostAsync("/api/v1/cluster/clear", null);
        await call.PrintResponseAsync(response, AdminTables.WriteMessage);
        return response.TryGetProperty("unreachable", out var members)
            ? throw new RequestRejectedException(
                $"A plan may remain on {string.Join(", ", members.EnumerateArray())}, which did not respond. "
                + "Run 'admin clear' again when every member is up.")
            : ExitCodes.Success;
    }

    public static async Task<int> RepairAsync(AdminCommandContext call)
    {
        var members = await call.Client.GetAsync("/gossip/members");
        var self = members.GetProperty("current_node").GetString();
        var peers = call.GetOption("with") is { } peerName ? [peerName]
            : members.GetProperty("cluster_members").EnumerateObject().Select(member => member.Name).Where(name => name != self).ToList();
        var responses = new List<JsonElement>();
        foreach (var peer in peers)
        {
            responses.Add(await call.Client.PostAsync($"/api/v1/merkle-tree/sync?via={self}", new { target_node_id = peer, dry_run = call.HasOption("dry-run") }));
        }

        if (call.IsJsonOutput)
        {
            await call.Output.WriteLineAsync($"[{string.Join(',', responses.Select(response => response.GetRawText()))}]");
        }
        else
        {
            AdminTables.WriteRepairs(responses, call.Output);
        }

        if (responses.Sum(response => response.TryGetProperty("rejected", out var rows) ? rows.GetInt64() : 0) is > 0 and var rejected)
        {
            throw new RequestRejectedException(
                $"The repair is incomplete, because a full disk rejected {CountedNoun.Format(rejected, "row")}. "
                + "Free up disk space and run the repair again.");
        }

        foreach (var node in call.HasOption("dry-run") ? [] : peers.Prepend(self!))
        {
            if (await CorruptRowQuery.DescribeAsync(call.Client, node) is { } damage)
            {
                throw new RequestRejectedException($"The repair is incomplete. {damage}");
            }
        }

        return ExitCodes.Success;
    }

    public static Dictionary<string, object> BuildJoinRequest(AdminCommandContext call, string id, string address)
    {
        var body = new Dictionary<string, object> { ["node_id"] = id, ["address"] = address };
        if (call.GetOption("tokens") is { } tokens)
        {
            body["tokens"] = int.TryParse(tokens, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : throw new SettingException($"Invalid value '{tokens}' for --tokens. Expected a positive integer.");
        }

        if (call.GetOption("rack") is { } rack)
        {
            body["rack"] = string.IsNullOrWhiteSpace(rack)
                ? throw new SettingException("The value of --rack is empty. Specify a rack name, or omit the option.")
                : rack;
        }

        return body;
    }
}

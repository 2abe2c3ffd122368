// Tests the administration commands against a real node.
using System.Text.Json;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class AdminCommandTests(AdminCommandFixture fixture) : IClassFixture<AdminCommandFixture>
{
    [Theory]
    [InlineData("status", "node-1")]
    [InlineData("members", "alive")]
    [InlineData("ring", "100.00%")]
    [InlineData("where cart", "primary")]
    [InlineData("where ..", "primary")]
    [InlineData("hints", "hints: 0")]
    [InlineData("transfers", "FROM")]
    [InlineData("plan", "No changes are staged")]
    [InlineData("quorum", "1 replica")]
    [InlineData("clear", "plan")]
    [InlineData("repair --dry-run", "SOURCE")]
    public async Task Admin_commands_print_a_table_by_default_and_json_on_request(string commandLine, string expected)
    {
        var (code, table, errors) = await fixture.RunAsAdminAsync(["admin", .. commandLine.Split(' ')]);
        Assert.Equal((0, ""), (code, errors));
        Assert.Contains(expected, table, StringComparison.OrdinalIgnoreCase);

        var (jsonCode, json, _) = await fixture.RunAsAdminAsync(["admin", .. commandLine.Split(' '), "--json"]);
        using var parsed = JsonDocument.Parse(json);
        Assert.Equal(0, jsonCode);
    }

    [Fact]
    public async Task Status_excludes_deleted_keys_from_the_key_count()
    {
        await WithTimeout(fixture.Host.PutAsync("gone", "soon"));
        var delete = new ClientRequest.Delete(default, Key.Of("gone"), RequestOptions.None, null);
        await WithTimeout(fixture.Host.SubmitAsync(delete, TestContext.Current.CancellationToken));

        var status = (await fixture.RunAsAdminAsync("admin", "status")).Output;

        Assert.Matches(@"^node-1 .*\b2 keys\b", status);
        Assert.Matches(@"\bnode-1 +alive +\d+ s +2 +1 ", status);
        Assert.Matches(@"SKEW\s+node-1 .* 0\.00 s\s*$", status);
    }

    [Fact]
    public async Task Status_shows_unknown_storage_statistics_for_an_unreachable_node()
    {
        await using var live = new LiveClusterHarness();
        var session = live[LiveClusterHarness.N1];
        await live.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes.Count == 3);
        live.Network.Isolate(LiveClusterHarness.N3);
        async Task<bool?> IsStaleAsync(NodeId node) => (await ClusterDtoMapper.GetStorageStatsAsync(session, session.Current, node, CancellationToken.None)).Stale;
        Assert.Equal((null, true), (await IsStaleAsync(LiveClusterHarness.N2), await IsStaleAsync(LiveClusterHarness.N3)));

        using var table = new StringWriter();
        AdminTables.WriteStatus(
            JsonElement.Parse("""
                { "message": "", "node": { "id": "n3", "status": "suspected", "uptime_seconds": 0 }, "replication": {},
                  "storage": { "key_count": 0, "tombstone_count": 0, "hint_count": 0, "bytes": 0, "stale": true } }
                """),
            table);
        Assert.Matches("n3 +suspected +0 s( +unknown){4} ", table.ToString());
    }

    [Fact]
    public async Task Members_command_shows_the_build_version_of_each_member()
    {
        Assert.Contains(BuildInfo.Current.Version, (await fixture.RunAsAdminAsync("admin", "members")).Output, StringComparison.Ordinal);
        using var legacyResponse = JsonDocument.Parse("""
            { "cluster_members": { "node-1": { "node_id": "node-1", "address": "http://a", "status": "alive", "incarnation": 2, "phi": null, "phase": "normal" } } }
            """);
        using var table = new StringWriter();
        AdminTables.WriteMembers(legacyResponse.RootElement, table);
        Assert.Matches("unknown +unknown", table.ToString());
    }

    [Theory]
    [InlineData("{\"status\": \"ready\"}", "ready")]
    [InlineData("{\"status\": \"ready\", \"message\": \"Default reads do not work now.\"}", "ready|Default reads do not work now.")]
    public void Health_command_prints_the_status_above_the_message(string response, string lines)
    {
        using var json = JsonDocument.Parse(response);
        using var table = new StringWriter();
        AdminTables.WriteHealth(json.RootElement, table);
        Assert.Equal(lines.Split('|'), table.ToString().TrimEnd().Split(Environment.NewLine));
    }

    [Fact]
    public async Task A_join_can_be_staged_and_then_discarded()
    {
        var (code, shown, _) = await fixture.RunAsAdminAsync("admin", "plan", "join", "node-2", "http://127.0.0.1:9", "--tokens", "5");
        Assert.Equal(0, code);
        Assert.Contains("Joining: node-2", shown, StringComparison.Ordinal);
        Assert.Contains("wait until node-2 responds", shown, StringComparison.Ordinal);
        Assert.Equal(0, (await fixture.RunAsAdminAsync("admin", "clear")).Code);
        Assert.DoesNotContain("Joining: node-2", (await fixture.RunAsAdminAsync("admin", "plan")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forget_and_replace_commands_reject_unsafe_requests()
    {
        var confirmationError = await Assert.ThrowsAsync<SettingException>(() => fixture.RunAsAdminAsync("admin", "forget", "node-2", "--confirm", "node-3"));
        Assert.Contains("--confirm node-2", confirmationError.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<SettingException>(() => fixture.RunAsAdminAsync("admin", "replace", "node-2", "node-3"));

        var (nonMemberCode, _, nonMemberErrors) = await fixture.RunAsAdminAsync("admin", "forget", "node-2", "--confirm", "node-2");
        Assert.Equal(1, nonMemberCode);
        Assert.Matches("node-2 .*not a member", nonMemberErrors);
        var (selfReplaceCode, _, selfReplaceErrors) = await fixture.RunAsAdminAsync("admin", "replace", "node-1", "node-2", "http://127.0.0.1:9", "--confirm", "node-1");
        Assert.Equal((1, true), (selfReplaceCode, selfReplaceErrors.Contains("node-1", StringComparison.Ordinal)));
        Assert.Contains("node-1", (await fixture.RunAsAdminAsync("admin", "members")).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--timeout", "soon")]
    [InlineData("--timeout", "0")]
    [InlineData("--ca", "/nowhere/ca.pem")]
    public async Task Invalid_connection_option_is_named_in_the_error(string name, string value) => Assert.Contains(
        name, (await Assert.ThrowsAsync<SettingException>(() => fixture.RunAsAdminAsync("admin", "status", name, value))).Message, StringComparison.Ordinal);

    [Fact]
    public async Task A_quorum_change_can_be_staged_and_then_discarded()
    {
        var (code, shown, errors) = await fixture.RunAsAdminAsync("admin", "quorum", "5", "3", "3");
        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("will use N = 5, R = 3 and W = 3", shown, StringComparison.Ordinal);
        Assert.Contains("requires 5 members", shown, StringComparison.Ordinal);
        Assert.Contains("lose an acknowledged write", (await fixture.RunAsAdminAsync("admin", "quorum", "3", "1", "1")).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await fixture.RunAsAdminAsync("admin", "clear")).Code);
        Assert.DoesNotContain("will use", (await fixture.RunAsAdminAsync("admin", "plan")).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0 1 1", "'n' must be between 1 and 32")]
    [InlineData("3 2 4", "'w' must be between 1 and 3,")]
    [InlineData("3 two 2", "'two'")]
    [InlineData("3", "quorum <n> <r> <w>")]
    public async Task Quorum_command_rejects_invalid_n_r_and_w_values(string commandLine, string expectedMessage) =>
        Assert.Contains(
            expectedMessage,
            (await Assert.ThrowsAsync<SettingException>(
                () => fixture.RunAsAdminAsync(["admin", "quorum", .. commandLine.Split(' ')]))).Message,
            StringComparison.Ordinal);

    [Fact]
    public async Task Rejected_request_prints_the_server_error_and_exits_with_code_1()
    {
        var (code, output, errors) = await fixture.RunAsAdminAsync("admin", "plan", "leave", "node-9");
        Assert.Equal((1, ""), (code, output));
        Assert.Contains("'node-9' was not found", errors, StringComparison.Ordinal);

        (code, _, errors) = await AdminCommandFixture.RunAsync("wrong", "admin", "status", "--url", fixture.Url);
        Assert.Equal(1, code);
        Assert.Contains("token is not valid", errors, StringComparison.Ordinal);
        Assert.Contains("--token-file", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("where ", "empty")]
    [InlineData("plan join node-2 node-2:8081", "Invalid node address")]
    [InlineData("commit", "No changes are staged")]
    [InlineData("quorum 1 1 1", "already uses")]
    [InlineData("repair --with node-1", "with itself")]
    public async Task An_impossible_request_fails_with_the_reason(string commandLine, string reason)
    {
        var (code, _, errors) = await fixture.RunAsAdminAsync(["admin", .. commandLine.Split(' ')]);
        Assert.Contains(reason, errors, StringComparison.Ordinal);
        Assert.Equal(1, code);
    }

    [Fact]
    public async Task Unreachable_server_prints_the_url_and_exits_with_code_3()
    {
        var (code, _, errors) = await AdminCommandFixture.RunAsync(null, "admin", "status", "--url", "http://127.0.0.1:1");
        Assert.Equal(3, code);
        Assert.Contains("http://127.0.0.1:1", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("admin fly", "'admin fly'. Available commands: status")]
    [InlineData("admin statsu", "'admin statsu'. Did you mean 'status'?")]
    [InlineData("admin where", "where <key>")]
    [InlineData("admin status now", "admin status --help")]
    [InlineData("admin status --token abc", "Unknown option '--token'")]
    [InlineData("admin status --url nowhere", "'nowhere' for --url")]
    [InlineData("admin status --url http://me:secret@host", "Expected a URL")]
    [InlineData("admin plan join", "plan leave <id>")]
    [InlineData("admin plan --tokens 5", "only to 'plan join")]
    [InlineData("admin plan leave a --rack west", "only to 'plan join")]
    [InlineData("admin plan join a http://127.0.0.1:9 --rack=", "--rack")]
    [InlineData("admin repair --dry-run=false", "omit it")]
    [InlineData("admin status --DynamoKv:Mode=node", "Unknown option '--DynamoKv:Mode'")]
    [InlineData("admin status --token-file /nowhere/token", "(--token-file)")]
    [InlineData("backup", "requires --out")]
    [InlineData("restore", "requires --file")]
    public async Task Invalid_admin_arguments_are_rejected_with_a_specific_message(string commandLine, string expectedMessage) => Assert.Contains(
        expectedMessage, (await Assert.ThrowsAsync<SettingException>(() => AdminCommandFixture.RunAsync(null, commandLine.Split(' ')))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("http://user:password@127.0.0.1:1", "http://***@127.0.0.1:1")]
    [InlineData("http://user:p@ss/word@127.0.0.1:99999", "http://***@127.0.0.1:99999")]
    [InlineData("user:pass://word@127.0.0.1:1", "***@127.0.0.1:1")]
    public async Task An_invalid_url_is_reported_without_its_credentials(string url, string redactedUrl)
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => AdminCommandFixture.RunAsync(null, "admin", "status", "--url", url));

        Assert.StartsWith($"Invalid value '{redactedUrl}' for --url.", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("admin --help", "where <key>")]
    [InlineData("admin", "Exit codes:")]
    [InlineData("admin plan --help", "--tokens <value>")]
    [InlineData("backup --help", "--export")]
    [InlineData("restore --help", "--id <value>")]
    [InlineData("health --help", "--live")]
    public async Task Help_lists_the_arguments_of_each_admin_command(string commandLine, string expected)
    {
        var (code, output, _) = await AdminCommandFixture.RunAsync(null, commandLine.Split(' '));
        Assert.Equal(0, code);
        Assert.Contains(expected, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reads_the_api_token_from_a_token_file()
    {
        var file = Path.Combine(fixture.Folder.Path, "token");
        await File.WriteAllTextAsync(file, AdminCommandFixture.AdminToken + "\n", TestContext.Current.CancellationToken);
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, "admin", "status", "--url", fixture.Url, "--token-file", file)).Code);
    }

    [Fact]
    public async Task Health_command_does_not_require_a_token()
    {
        Assert.Equal((0, "ready"), GetCodeAndTrimmedOutput(await AdminCommandFixture.RunAsync(null, "health", "--url", fixture.Url)));
        Assert.Equal((0, "live"), GetCodeAndTrimmedOutput(await AdminCommandFixture.RunAsync(null, "health", "--live", "--url", fixture.Url)));
        Assert.Equal(3, (await AdminCommandFixture.RunAsync(null, "health", "--url", "http://127.0.0.1:1")).Code);
    }

    [Fact]
    public async Task Entry_point_dispatches_admin_commands_and_returns_their_exit_codes()
    {
        var parsed = CommandLine.ParseArguments(["admin", "where", "a"]);
        Assert.Equal(("where", "a"), (parsed.Result.CommandResult.Command.Name, string.Join(' ', parsed.Arguments)));
        Assert.Equal(2, await DynamoKvServer.RunAsync(["admin", "fly"]));
        Assert.Equal(3, await DynamoKvServer.RunAsync(["health", "--url=http://127.0.0.1:1"]));
    }

    private static (int, string) GetCodeAndTrimmedOutput((int Code, string Output, string Errors) result) => (result.Code, result.Output.Trim());
}

using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Admin;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that no command changes a cluster through a server that is too old.</summary>
public sealed class OldServerTests : IDisposable
{
    private static readonly string[] ReadOnlyCommands =
        ["status", "wait", "members", "where", "hints", "transfers", "backup"];

    private static readonly string[] RefusedCommands =
    [
        "admin plan", "admin plan join node-4 http://127.0.0.1:1", "admin plan leave node-3", "admin quorum 3 2 2",
        "admin commit", "admin commit --plan=0123456789ab --give-up=node-3", "admin clear",
        "admin repair --with=node-2", "admin forget node-3 --confirm=node-3",
        "admin replace node-3 node-4 http://127.0.0.1:1 --confirm=node-3",
        "admin ring", "admin restore --file FILE", "restore --file FILE", "restore --file FILE --overwrite",
        "restore --file FILE --overwrite --changed-from=2020-01-04T09:10Z",
    ];

    private readonly TemporaryFolder _folder = new();
    private int _changeCount;

    public static TheoryData<string> Commands => new(RefusedCommands);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Every_admin_command_is_tested_or_known_to_be_read_only()
    {
        var tested = RefusedCommands.Select(command => command.Split(' ')[1]);
        var all = new AdminCommandGroup().Subcommands.Select(command => command.Name);

        Assert.Empty(all.Except([.. tested, .. ReadOnlyCommands]));
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task A_command_refuses_an_old_server_before_it_sends_a_change(string command)
    {
        var (code, _, errors) = await RunAsync(command, "0.12.0");

        Assert.Equal((1, 0), (code, _changeCount));
        Assert.Matches("runs DynamoKv 0.12.0, but this command needs 0.13.0 or later.*Upgrade the cluster", errors);
    }

    [Theory]
    [InlineData("0.9.0", false)]
    [InlineData("0.12.7", false)]
    [InlineData("unknown", false)]
    [InlineData(null, false)]
    [InlineData("0.13.0", true)]
    [InlineData("0.14.0-rc.1", true)]
    [InlineData("0.100.0", true)]
    [InlineData("1.0.0", true)]
    public async Task Only_a_version_that_is_known_to_be_supported_gets_the_change(string? version, bool isSupported)
    {
        var result = await RunAsync("admin clear", version);

        Assert.Equal(isSupported ? (0, 1) : (1, 0), (result.Code, _changeCount));
    }

    private async Task<(int Code, string Output, string Errors)> RunAsync(string command, string? version)
    {
        var file = Path.Combine(_folder.Path, "export.ndjson");
        await File.WriteAllTextAsync(file, """{"key":"cart","value":"milk"}""", TestContext.Current.CancellationToken);
        await using var server = await ScriptedServer.StartAsync(
            http =>
            {
                _changeCount += HttpMethods.IsGet(http.Request.Method) ? 0 : 1;
                return http.Response.WriteAsJsonAsync(new { message = "Done.", current_node = "node-1" });
            },
            version);
        return await AdminCommandFixture.RunAsync(
            null, [.. command.Split(' ').Select(word => word == "FILE" ? file : word), "--url", server.Urls.First()]);
    }
}

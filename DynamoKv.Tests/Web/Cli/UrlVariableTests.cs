using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests DYNAMOKV_URL, the default for --url, against a real node.</summary>
public sealed class UrlVariableTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>
{
    [Theory]
    [InlineData("keys")]
    [InlineData("admin status")]
    [InlineData("admin wait")]
    public async Task A_command_connects_to_the_server_in_the_variable(string commandLine) =>
        Assert.Equal(0, await RunAsync(node.Url, commandLine.Split(' ')));

    [Fact]
    public async Task The_option_wins_over_the_variable() =>
        Assert.Equal(0, await RunAsync("not a URL", "keys", "--url", node.Url));

    [Theory]
    [InlineData("keys")]
    [InlineData("health")]
    public async Task An_invalid_value_is_blamed_on_the_variable(string command) => Assert.Contains(
        "'nowhere' for DYNAMOKV_URL",
        (await Assert.ThrowsAsync<SettingException>(() => RunAsync("nowhere", command))).Message,
        StringComparison.Ordinal);

    private static Task<int> RunAsync(string url, params string[] arguments)
    {
        var environment = new Dictionary<string, string>
        {
            ["DYNAMOKV_URL"] = url,
            ["DYNAMOKV_TOKEN"] = AdminCommandFixture.AdminToken,
        };
        var streams = new StandardStreams(() => Stream.Null, () => Stream.Null, () => false);
        return (CommandLine.ParseArguments(arguments) with { Streams = streams }).InvokeAsync(
            TextWriter.Null, TextWriter.Null, name => environment.GetValueOrDefault(name), TestContext.Current.CancellationToken);
    }
}

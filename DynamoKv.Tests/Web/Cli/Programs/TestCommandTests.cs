using DynamoKv.Web.Cli.Programs;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests the arguments of the 'test' command, and the environment that it gives to a program.</summary>
public sealed class TestCommandTests
{
    private const string Case = "v1.ktRsq2NkTszLY2JqeL_TRL04NTXFSsGcKzmntLgktciKS0EhLz8ltdhKoVohOb80r8RKwVihlgsA";

    [Theory]
    [InlineData("", "Specify the program after '--'")]
    [InlineData("--", "Specify the program after '--'")]
    [InlineData("python3 a.py --seed 1", "Specify the program after '--'")]
    [InlineData("--run 5 -- a", "--runs")]
    [InlineData("--runs 0 -- a", "Invalid value '0' for --runs")]
    [InlineData("--timeout 2d -- a", "Invalid value '2d' for --timeout")]
    [InlineData("--replay v1.abc -- a", "The case is incomplete or damaged")]
    [InlineData($"--replay {Case} -- a", "Simulate.ReplayAsync")]
    [InlineData("--scenario missing.yaml -- a", "'missing.yaml' does not exist")]
    [InlineData("--scenario {\"workload\":{}} -- a", "'workload' cannot be used in a test")]
    [InlineData("-- no-such-program --help --runs", "The program 'no-such-program' was not found")]
    public async Task Invalid_input_is_refused(string line, string expected) =>
        Assert.Contains(expected, await GetErrorAsync(line), StringComparison.Ordinal);

    [Theory]
    [InlineData("--runs", "5")]
    [InlineData("--seed", "5")]
    [InlineData("--scenario", "5")]
    [InlineData("--no-faults", "")]
    public async Task Replay_refuses_the_options_of_a_search(string option, string value)
    {
        var file = DynamoKv.Engine.Testing.Hosted.TestClusterScenario.Parse(null);
        var text = DynamoKv.Engine.Testing.Search.WorldCaseText.Format(new(file, []));

        var error = await GetErrorAsync($"--replay {text} {option} {value} -- a");

        Assert.StartsWith($"Option {option} has no effect with --replay", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "127.0.0.1,localhost")]
    [InlineData("example.org", "example.org,127.0.0.1,localhost")]
    [InlineData("*", "*")]
    public void A_proxy_is_not_used_for_the_test_cluster(string? existing, string expected)
    {
        var variables = new Dictionary<string, string?> { ["NO_PROXY"] = existing, ["DYNAMOKV_URL"] = "old" };

        ProgramLauncher.SetVariables(variables, "new", null);

        Assert.Equal((expected, expected), (variables["NO_PROXY"], variables["no_proxy"]));
        Assert.Equal("new", variables["DYNAMOKV_URL"]);
    }

    private static async Task<string> GetErrorAsync(string line)
    {
        string[] arguments = ["test", .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        var error = await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAsync(arguments, TextWriter.Null, TextWriter.Null));
        return error.Message;
    }
}

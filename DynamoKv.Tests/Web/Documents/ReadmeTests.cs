// Checks that the example commands in the README and the HTTP API guide work.
using System.Net;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Documents;

public sealed class ReadmeTests
{
    private static readonly string ReadmeText = File.ReadAllText(Repository.GetPath("README.md"));

    [Theory]
    [InlineData("README.md", "milk")]
    [SlowData("docs/reference/http-api.md", "buy eggs")]
    public async Task Documented_curl_commands_succeed_when_run_in_order(string document, string value)
    {
        await using var server = await RealServer.StartAsync();
        using var client = new HttpClient();
        var getBodies = new List<string>();

        // QuickStartTests runs the commands that need a shell's variables.
        var commands = CurlCommand.ExtractFromMarkdown(File.ReadAllText(Repository.GetPath(document)));
        foreach (var command in commands.Where(one => !one.Line.Contains('$', StringComparison.Ordinal)))
        {
            using var request = command.ToRequest(server.Address);
            using var response = await client.SendAsync(request, TestContext.Current.CancellationToken);
            var body = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            var succeeded = response.IsSuccessStatusCode || response.StatusCode == HttpStatusCode.MultipleChoices;
            Assert.True(succeeded, $"{command.Line}\nreturned {(int)response.StatusCode}: {body}");
            if (command.Method == HttpMethod.Get)
            {
                getBodies.Add(body);
            }
        }

        Assert.Contains(getBodies, body => body.Contains(value, StringComparison.Ordinal));
    }

    [Fact]
    [Slow]
    public async Task The_hunt_prints_what_the_readme_shows()
    {
        using var folder = new TemporaryFolder();
        await using var output = new StringWriter { NewLine = "\n" };
        var step = Assert.Single(
            TranscriptStep.ExtractFromMarkdown(ReadmeText),
            step => step.Command.StartsWith("dynamokv hunt ", StringComparison.Ordinal));
        var arguments = step.Command.Split(' ')[1..].Select(word => word == "data/hunt" ? folder.Path : word);

        Assert.Equal(1, await CliRunner.RunAsync([.. arguments], output, TextWriter.Null));
        Assert.True(step.Matches(output.ToString()), output.ToString());
    }

    [Fact]
    public void Readme_has_put_get_and_delete_examples() =>
        Assert.Superset(new HashSet<string> { "PUT", "GET", "DELETE" }, CurlCommand.ExtractFromMarkdown(ReadmeText).Select(command => command.Method.Method).ToHashSet());

    [Fact]
    public void Readme_shows_the_requests_that_the_server_prints_for_each_shell()
    {
        const string Address = "http://localhost:8080";
        Assert.All([ExampleRequests.Curl, ExampleRequests.PowerShell], shell => Assert.Contains(
            $"{shell.FormatPut(Address, needsToken: false)}\n{shell.FormatGet(Address, needsToken: false)}\n",
            ReadmeText, StringComparison.Ordinal));
    }

    [Fact]
    public void Readme_shows_the_run_and_test_commands_in_the_first_30_lines()
    {
        var screen = string.Join('\n', ReadmeText.Split('\n').Take(30));
        Assert.Contains("dotnet run --project DynamoKv.Web", screen, StringComparison.Ordinal);
        Assert.Contains("dotnet test", screen, StringComparison.Ordinal);
    }

    [Fact]
    public void Curl_parser_handles_quoted_arguments()
    {
        var command = CurlCommand.Parse("curl -X PUT 'http://localhost:8080/a?b=1&c=2' -H 'Content-Type: text/plain' -d 'x y'");

        Assert.Equal(("PUT", "http://localhost:8080/a?b=1&c=2", "x y"), (command.Method.Method, command.Url, command.Body));
        Assert.Equal(["Content-Type: text/plain"], command.Headers);
    }

    [Fact]
    public void Curl_parser_rejects_an_unknown_option() =>
        Assert.Throws<FormatException>(() => CurlCommand.Parse("curl --compressed http://localhost:8080/"));
}

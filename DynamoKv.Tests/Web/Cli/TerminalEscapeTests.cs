using System.Text.RegularExpressions;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests that text from servers and files cannot control the terminal of a command.</summary>
[Slow]
public sealed partial class TerminalEscapeTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>
{
    private const string Escaped = @"\u001b[31m";

    [Theory]
    [InlineData("admin status")]
    [InlineData("admin members")]
    [InlineData("admin ring")]
    [InlineData("admin where cart")]
    [InlineData("admin quorum")]
    [InlineData("admin plan")]
    [InlineData("admin commit")]
    [InlineData("admin hints")]
    [InlineData("admin forget node-9 --confirm node-9")]
    [InlineData("health")]
    public async Task Text_from_a_server_is_escaped(string command)
    {
        using var client = new AdminClient(node.Url, AdminCommandFixture.AdminToken);
        await using var proxy = await ScriptedServer.StartAsync(async http =>
        {
            var json = http.Request.Method == "GET"
                ? (await client.GetAsync(http.Request.Path + http.Request.QueryString)).GetRawText()
                : "";
            var hostile = ShownField.Replace(json, match => match.Value + Escaped);
            http.Response.StatusCode = hostile == json ? StatusCodes.Status409Conflict : StatusCodes.Status200OK;
            await http.Response.WriteAsync(hostile == json ? $$"""{"error":"{{Escaped}}"}""" : hostile);
        });

        AssertEscaped(await AdminCommandFixture.RunAsync(null, [.. command.Split(' '), "--url", proxy.Urls.First()]));
    }

    [Theory]
    [InlineData("""{"key":"\u001b[31m","value":"v"}""", "--dry-run")]
    [InlineData("""{"key":"k","value":"v","\u001b[31m":1}""", "--overwrite")]
    public async Task Text_from_an_imported_file_is_escaped(string line, string option)
    {
        var path = Path.Combine(node.Folder.Path, Path.GetRandomFileName());
        await File.WriteAllTextAsync(path, line, TestContext.Current.CancellationToken);

        AssertEscaped(await node.RunAsAdminAsync("restore", "--file", path, option));
    }

    [Theory]
    [InlineData("validate", "a.yaml", "dynamokv: 1\nname: a\n\"\\e[31m\": 1\n")]
    [InlineData("run", "b.yaml", "dynamokv: 1\nname: b\ntitle: \"\\e[31m\"\n\"\\e[31m\": 1\n")]
    [InlineData("check", "c.jsonl", """{"process":0,"type":"\u001b[31m","f":"read","value":1}""")]
    public async Task Text_from_a_scenario_or_a_history_is_escaped(string command, string name, string content)
    {
        var path = Path.Combine(node.Folder.Path, name);
        await File.WriteAllTextAsync(path, content, TestContext.Current.CancellationToken);

        AssertEscaped(await AdminCommandFixture.RunAsync(null, command, path));
    }

    [Theory]
    [InlineData("a\tb\r\nc\n", "a\tb\r\nc\n")]
    [InlineData("a\rb\u009B\u202E", @"a\rb\u009b\u202e")]
    [InlineData("👩\u200D🚀", "👩\u200D🚀")]
    public void Only_the_characters_that_could_mislead_are_escaped(string text, string expected)
    {
        using var output = new StringWriter();
        using var writer = new TerminalSafeWriter(output);

        writer.Write(text);

        Assert.Equal(expected, output.ToString());
    }

    private static void AssertEscaped((int Code, string Output, string Errors) result)
    {
        Assert.DoesNotContain('\e', result.Output + result.Errors);
        Assert.Contains(Escaped, result.Output + result.Errors, StringComparison.Ordinal);
    }

    [GeneratedRegex("\"(message|address|status|role)\": ?\"")]
    private static partial Regex ShownField { get; }
}

using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Data;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Data;

/// <summary>Tests how put, get, delete and keys parse arguments and format text, without any server.</summary>
public sealed class DataCommandParsingTests
{
    [Theory]
    [InlineData("get a --ttl 5", "--ttl does not apply to 'get'")]
    [InlineData("get a -w 1", "-w does not apply")]
    [InlineData("put a b -r 1", "-r does not apply")]
    [InlineData("delete a --ttl 5", "--ttl does not apply")]
    [InlineData("keys --context x", "--context does not apply")]
    [InlineData("keys a", "Expected 'keys'")]
    [InlineData("put a", "Expected 'put <key> <value>'")]
    [InlineData("put a b c", "Expected 'put <key> <value>'")]
    [InlineData("put a -5", "put '--' before it")]
    [InlineData("get a --jsno", "Did you mean '--json'?")]
    [InlineData("get a --json=false", "does not take a value")]
    [InlineData("get a -r 0", "'0' for -r")]
    [InlineData("get ", "empty")]
    [InlineData("put a b --context=", "'' for --context")]
    [InlineData("put a b --ttl 0", "'0' for --ttl")]
    [InlineData("put a b --ttl -5s", "'-5s' for --ttl")]
    [InlineData("put a b --ttl 3651d", "'3651d' for --ttl")]
    [InlineData("put a b --ttl 9999999999999999999999999d", "for --ttl")]
    public void Rejects_invalid_arguments(string commandLine, string expected) => Assert.Contains(
        expected,
        Assert.Throws<SettingException>(() => CommandLine.ParseArguments(commandLine.Split(' '))).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("90", 90)]
    [InlineData("1.5m", 90)]
    [InlineData("7d", 604_800)]
    public void Ttl_is_a_duration_or_a_number_of_seconds(string text, int seconds) => Assert.Equal(
        TimeSpan.FromSeconds(seconds),
        CommandLine.ParseArguments(["put", "a", "b", "--ttl", text]).Result.GetValue<TimeSpan?>("--ttl"));

    [Fact]
    public void An_invalid_url_is_reported_without_its_password()
    {
        var result = CommandLine.ParseArguments(["keys", "--url", "http://ann:se,cret@127.0.0.1"]).Result;
        var context = new CommandContext { Arguments = [], GetEnvironmentVariable = _ => null };

        var error = Assert.Throws<SettingException>(() => new DataConnectionOptions(result).CreateClient(context));

        Assert.Contains("'http://***@127.0.0.1' for --url", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Completion_offers_the_options_of_the_command() =>
        Assert.Equal("--ttl\n", await CliRunner.RunAndGetOutputAsync("[suggest]", "put a b --tt"));

    [Theory]
    [InlineData(@"a b\n", @"a b\n")]
    [InlineData("\"a\\n\"", @"""\""a\\n\""""")]
    [InlineData("a ", "\"a \"")]
    [InlineData("", "\"\"")]
    [InlineData("a\u202Eb", "\"a\\u202eb\"")]
    [InlineData("base64:/w==", "\"base64:/w==\"")]
    public void Ambiguous_text_is_printed_as_a_json_string(string text, string expected) =>
        Assert.Equal(expected, DataText.FormatLine(BinaryData.FromString(text)));

    [Fact]
    public void A_binary_sibling_is_printed_in_base64() =>
        Assert.Equal("base64:/w==", DataText.FormatLine(BinaryData.FromBytes([0xFF])));
}

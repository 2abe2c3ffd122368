using System.Net;
using System.Net.Sockets;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Data;

/// <summary>Tests put, get, delete and keys against a real node and the simulator.</summary>
public sealed class DataCommandTests(AdminCommandFixture node, ListeningServer simulator)
    : IClassFixture<AdminCommandFixture>, IClassFixture<ListeningServer>
{
    private const int MaxValueBytes = 1024 * 1024;

    private string _url = node.Url;

    private string? _token = AdminCommandFixture.AdminToken;

    [Theory]
    [InlineData("greeting", "grüß dich\n")]
    [InlineData("empty", "")]
    [InlineData("..", """{"value": "json"}""")]
    [InlineData("a/b 50%", "\uFEFFbom")]
    [InlineData("--help", "-h")]
    [InlineData("--", "--json")]
    [InlineData("@key", "@value")]
    public async Task Writes_reads_and_deletes_a_key_on_a_node_and_in_the_simulator(string key, string value)
    {
        foreach (var isSimulator in new[] { false, true })
        {
            Select(isSimulator);
            var put = await RunAsync("put", "--", key, value);
            Assert.Equal((0, "", ""), (put.Code, put.Output, put.Errors));

            var get = await RunAsync("get", "--", key);
            Assert.Equal((0, value, ""), (get.Code, get.Output, get.Errors));

            Assert.Equal(0, (await RunAsync("delete", "--", key)).Code);
            get = await RunAsync("get", "--", key);
            Assert.Equal((1, ""), (get.Code, get.Output));
        }
    }

    [Fact]
    public async Task Binary_input_of_the_maximum_size_is_returned_unchanged()
    {
        byte[] value = [.. Enumerable.Range(0, MaxValueBytes).Select(index => (byte)index)];

        Assert.Equal(0, (await PutInputAsync("binary", new MemoryStream(value))).Code);

        Assert.Equal(value, (await RunAsync("get", "binary")).Bytes);
        var sibling = (await RunAsync("get", "binary", "--json")).Json.GetProperty("siblings")[0];
        Assert.Equal("base64", sibling.GetProperty("encoding").GetString());
        Assert.Equal(value, sibling.GetProperty("value").GetBytesFromBase64());
    }

    [Fact]
    public async Task Oversized_input_is_rejected_without_reading_it_to_the_end()
    {
        var source = new MemoryStream(new byte[4 * MaxValueBytes]);
        var reader = System.IO.Pipelines.PipeReader.Create(source);

        await Assert.ThrowsAsync<SettingException>(() => PutInputAsync("huge", reader.AsStream(leaveOpen: true)));

        Assert.InRange(source.Position, MaxValueBytes, 2 * MaxValueBytes);
        Assert.Equal(1, (await RunAsync("get", "huge")).Code);
    }

    [Theory]
    [InlineData("a\tb", "a\tb\n")]
    [InlineData("a\nb\n", "a\nb\n")]
    [InlineData("\e[2J", "\"\\u001b[2J\"\n")]
    public async Task A_terminal_gets_a_final_newline_and_no_escape_sequences(string value, string expected)
    {
        await RunAsync("put", "shown", value);

        var get = await DataCommandResult.RunAsync(["get", "shown", "--url", _url], _token, isTerminal: true);

        Assert.Equal((0, expected), (get.Code, get.Output));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Siblings_are_listed_and_the_printed_command_resolves_them(bool isSimulator)
    {
        Select(isSimulator);
        var context = (await RunAsync("put", "list", "milk", "--json")).Json.GetProperty("context").GetString()!;
        await RunAsync("put", "list", "eggs", "--context", context);
        await RunAsync("put", "list", "ham\njam", "--context", context);

        var get = await RunAsync("get", "list");
        Assert.Equal(4, get.Code);
        Assert.Equal(["\"ham\\njam\"", "eggs"], get.Output.TrimEnd().Split('\n').Order(StringComparer.Ordinal));
        var json = await RunAsync("get", "list", "--json");
        Assert.Equal((4, 2), (json.Code, json.Json.GetProperty("siblings").GetArrayLength()));

        var command = get.Errors.TrimEnd().Split('\n')[^1].Trim().Split(' ');
        Assert.Contains(command, argument => argument.StartsWith("--context=", StringComparison.Ordinal));
        var put = await DataCommandResult.RunAsync(command[1..], _token, new MemoryStream("all"u8.ToArray()));
        get = await RunAsync("get", "list");
        Assert.Equal((0, 0, "all"), (put.Code, get.Code, get.Output));
    }

    [Fact]
    public async Task Delete_with_a_context_keeps_a_value_that_was_not_read()
    {
        await RunAsync("put", "kept", "old");
        var context = (await RunAsync("get", "kept", "--json")).Json.GetProperty("context").GetString()!;
        await RunAsync("put", "kept", "new");

        Assert.Equal(0, (await RunAsync("delete", "kept", "--context", context)).Code);

        Assert.Equal("new", (await RunAsync("get", "kept")).Output);
    }

    [Fact]
    public async Task A_missing_key_has_exit_code_1_and_the_usual_json_shape()
    {
        var get = await RunAsync("get", "missing", "--json");
        Assert.Equal((1, 0), (get.Code, get.Json.GetProperty("siblings").GetArrayLength()));
        Assert.Equal(["key", "context", "siblings"], get.Json.GetPropertyNames());

        var delete = await RunAsync("delete", "missing", "--json");
        Assert.Equal(
            (1, """{"key":"missing","outcome":"not_found","context":null}"""), (delete.Code, delete.Output.Trim()));
    }

    [Fact]
    public async Task Ttl_sets_the_expiry_time()
    {
        await RunAsync("put", "session", "ann", "--ttl", "7d");

        var sibling = (await RunAsync("get", "session", "--json")).Json.GetProperty("siblings")[0];

        var seconds = sibling.GetProperty("expires_at").GetDouble() - sibling.GetProperty("written_at").GetDouble();
        Assert.Equal(7, TimeSpan.FromSeconds(seconds).TotalDays, precision: 1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Keys_prints_each_key_with_the_prefix_on_one_line(bool isSimulator)
    {
        Select(isSimulator);
        foreach (var key in new[] { "p/a", "p/b\np/c", "q" })
        {
            await RunAsync("put", key, "x");
        }

        Assert.Equal("p/a\n\"p/b\\np/c\"\n", (await RunAsync("keys", "--prefix", "p/")).Output);
        Assert.Equal(
            "{\"key\":\"p/a\"}\n{\"key\":\"p/b\\np/c\"}\n", (await RunAsync("keys", "--prefix=p/", "--json")).Output);
    }

    [Theory]
    [InlineData("get cart -r 9")]
    [InlineData("put cart x -w 9")]
    [InlineData("delete cart -w=9")]
    [InlineData("put cart x --context nonsense")]
    public async Task A_rejected_request_has_exit_code_2_and_writes_nothing(string commandLine)
    {
        Assert.Equal(2, (await RunAsync(commandLine.Split(' '))).Code);
        Assert.Equal("milk", (await RunAsync("get", "cart")).Output);
    }

    [Fact]
    public async Task The_token_file_takes_precedence_over_the_environment()
    {
        _token = "wrong";
        var file = Path.Combine(node.Folder.Path, "token");
        await File.WriteAllTextAsync(
            file, AdminCommandFixture.AdminToken + "\n", TestContext.Current.CancellationToken);

        var rejected = await RunAsync("get", "cart");
        Assert.Equal(2, rejected.Code);
        Assert.Contains("--token-file", rejected.Errors, StringComparison.Ordinal);
        Assert.Equal("milk", (await RunAsync("get", "cart", "--token-file", file)).Output);
    }

    [Fact]
    public async Task An_unreachable_address_has_exit_code_3_unless_another_address_responds()
    {
        // A bound socket that does not listen refuses connections, and no other test can take its port.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _url = $"http://{closed.LocalEndPoint}";
        Assert.Equal(3, (await RunAsync("put", "failover", "x")).Code);
        Assert.Equal(3, (await RunAsync("keys")).Code);

        _url += $", {node.Url}";
        Assert.Equal(0, (await RunAsync("put", "failover", "x")).Code);
    }

    [Fact]
    public async Task A_full_output_fails_a_read_but_not_an_applied_write()
    {
        var put = await DataCommandResult.RunAsync(
            ["put", "full", "x", "--json", "--url", _url], _token, output: new FullOutputStream());
        var get = await DataCommandResult.RunAsync(
            ["get", "full", "--url", _url], _token, output: new FullOutputStream());

        Assert.Equal((0, 2), (put.Code, get.Code));
        Assert.Contains("No space", put.Errors, StringComparison.Ordinal);
    }

    private void Select(bool isSimulator) => (_url, _token) = isSimulator
        ? (simulator.ClientOptions.BaseAddress.ToString(), null)
        : (node.Url, AdminCommandFixture.AdminToken);

    private Task<DataCommandResult> RunAsync(params string[] arguments) =>
        DataCommandResult.RunAsync([arguments[0], "--url", _url, .. arguments[1..]], _token);

    private Task<DataCommandResult> PutInputAsync(string key, Stream input) =>
        DataCommandResult.RunAsync(["put", key, "-", "--url", _url], _token, input);

    private sealed class FullOutputStream : MemoryStream
    {
        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new IOException("No space left on device.");
    }
}

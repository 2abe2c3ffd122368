using System.Diagnostics;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Tests.Client.Examples;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the example Python cart against a server, on keys that it shares with the .NET client.</summary>
public sealed class PythonCartTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    // Removes the timeout, which could fire on a busy machine, and lets a test intercept the next PUT.
    private const string Harness = """
        import io, sys
        node, key = sys.argv[1:]
        cart, other = Cart(node, key), Cart(node, key)
        real_urlopen, interceptors = urllib.request.urlopen, []

        def urlopen(request, timeout):
            send = lambda: real_urlopen(request)
            return interceptors.pop()(send) if request.method == "PUT" and interceptors else send()

        def status(code):
            return urllib.error.HTTPError(node, code, "", http.client.HTTPMessage(), io.BytesIO())

        def fail(error):
            raise error

        urllib.request.urlopen = urlopen
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Python_and_dotnet_share_a_cart_with_concurrent_removals_and_adds()
    {
        // The client would treat a skip inside its handler as a failed request.
        Requires.Program("python3");
        const string Key = "cart/50% ü?";
        using var client = server.Connect();
        var cart = new SharedSet(client, Key);
        await cart.AddAsync("milk", Cancellation);
        await cart.AddAsync("crème \"fraîche\" 🥛", Cancellation);
        using var http = new HttpClient(new InterruptedWriteHandler
        {
            BeforeWrite = () => RunAsync(Key, "assert cart.remove('milk') and cart.add('th\\u00e9')"),
        });
        using var phone = server.Connect(http);

        await new SharedSet(phone, Key).AddAsync("eggs", Cancellation);

        Assert.Equal(2, (await client.GetAsync(Key, null, Cancellation)).Siblings.Count);
        Assert.Equal(["crème \"fraîche\" 🥛", "eggs", "thé"], await cart.GetAsync(Cancellation));
        Assert.Equal("crème \"fraîche\" 🥛,eggs,thé", await RunAsync(Key, "print(','.join(cart.items()))"));
    }

    [Fact]
    public async Task Write_after_a_404_keeps_a_concurrent_write() => Assert.Equal(
        "300 ['eggs', 'milk']",
        await RunAsync("new-cart", """
            interceptors.append(lambda send: other.add("eggs") and send())
            assert cart.add("milk")
            print(cart._send("GET")[0], Cart(node, key).items())
            """));

    [Fact]
    public async Task Tombstone_sibling_is_ignored()
    {
        using var client = server.Connect();
        var cart = new SharedSet(client, "deleted-cart");
        await cart.AddAsync("milk", Cancellation);
        var read = await client.GetAsync("deleted-cart", null, Cancellation);
        await cart.AddAsync("eggs", Cancellation);
        await client.DeleteAsync(read.Context, null, Cancellation);

        Assert.Equal(
            "300 ['eggs', 'milk']", await RunAsync("deleted-cart", "print(cart._send('GET')[0], cart.items())"));
    }

    [Fact]
    public async Task Flush_after_a_lost_response_does_not_bring_back_a_removed_item() => Assert.Equal(
        "False ['milk'] True []",
        await RunAsync("lost-response", """
            interceptors.append(lambda send: send().read() and fail(http.client.IncompleteRead(b"")))
            outcome, stored = cart.add("milk"), other.items()
            assert other.remove("milk")
            print(outcome, stored, cart.flush(), Cart(node, key).items())
            """));

    [Theory]
    [InlineData("status(503)")]
    [InlineData("status(504)")]
    [InlineData("TimeoutError()")]
    public async Task Flush_stores_a_change_that_never_arrived(string error) => Assert.Equal(
        "False [] True ['milk']",
        await RunAsync(error, $"""
            interceptors.append(lambda send: fail({error}))
            print(cart.add("milk"), other.items(), cart.flush(), other.items())
            """));

    [Fact]
    public async Task Rejected_change_never_takes_effect() => Assert.Equal(
        "True ['eggs']",
        await RunAsync("rejected", """
            interceptors.append(lambda send: fail(status(403)))
            try:
                cart.add("milk")
            except RuntimeError:
                print(cart.add("eggs"), other.items())
            """));

    [Theory]
    [InlineData("add(42)")]
    [InlineData("remove(42)")]
    [InlineData("add(None)")]
    public async Task Item_that_is_not_a_string_is_refused(string call) => Assert.Equal(
        "['42']",
        await RunAsync(call, $"""
            assert cart.add("42")
            try:
                cart.{call}
            except TypeError:
                print(other.items())
            """));

    [Fact]
    public async Task Another_kind_of_value_is_not_overwritten()
    {
        using var client = server.Connect();
        await client.PutAsync(KeyContext.Blind("list"), "[1]", null, Cancellation);

        var output = await RunAsync("list", """
            try:
                cart.add("milk")
            except ValueError:
                print(json.loads(cart._send("GET")[2])["value"])
            """);

        Assert.Equal("[1]", output);
    }

    private async Task<string> RunAsync(string key, string statements)
    {
        var example = await File.ReadAllTextAsync(Repository.GetPath("examples/cart.py"), TestContext.Current.CancellationToken);
        string[] arguments = ["-c", $"{example}\n{Harness}\n{statements}", server.Address.AbsoluteUri, key];
        using var process = Process.Start(new ProcessStartInfo(Requires.Program("python3"), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            Environment = { ["PYTHONUTF8"] = "1", ["no_proxy"] = "*" },
        })!;
        var errors = process.StandardError.ReadToEndAsync(Cancellation);
        var output = await process.StandardOutput.ReadToEndAsync(Cancellation);
        await process.WaitForExitAsync(Cancellation);
        Assert.True(process.ExitCode == 0, await errors);
        return output.Trim();
    }
}

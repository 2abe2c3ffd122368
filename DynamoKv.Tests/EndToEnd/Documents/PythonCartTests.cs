using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Tests.Client.Examples;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the example Python cart against a server, on keys that it shares with the .NET client.</summary>
public sealed class PythonCartTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    // Removes the timeout, which could fire on a busy machine, and lets a test intercept the next PUT or GET.
    // The other cart spells the key differently in its URL, so it has its own actor, as if it were in another process.
    private const string Harness = """
        import sys
        node, key = sys.argv[1:]
        cart, other = Cart(node, key), Cart(node, key)
        other.url = f"{node}api/v1/data/%{key.encode().hex('%')}"
        real_urlopen, interceptors, read_interceptors = urllib.request.urlopen, [], []

        def urlopen(request, timeout):
            send = lambda: real_urlopen(request)
            waiting = interceptors if request.method == "PUT" else read_interceptors
            return waiting.pop()(send) if waiting else send()

        def status(code, headers=http.client.HTTPMessage(), body=b""):
            return urllib.error.HTTPError(node, code, "", headers, io.BytesIO(body))

        def fail(error):
            raise error

        def record_read():
            code, headers, body = cart._send("GET")
            return lambda send: fail(status(code, headers, body))

        def sibling():
            [only] = json.load(real_urlopen(cart.url))["siblings"]
            return only

        def adds_per_actor():
            return sorted(_Set.from_json(sibling()["value"]).seen.values())

        def lifetime():
            stored = sibling()
            return "expires_at" in stored and round(stored["expires_at"] - stored["timestamp"], -3)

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
            print(cart._send("GET")[0], other.items())
            """));

    [Fact]
    public async Task Cart_works_with_and_without_short_responses() => Assert.Equal(
        "b'' True ['eggs', 'milk'] 9000.0",
        await RunAsync("both-forms", """
            assert Cart(node, key, ttl_seconds=9000).add("milk")
            del other.headers["Prefer"]
            print(Cart(node, "short")._send("PUT", b'{"value": "x"}')[2], other.add("eggs"), cart.items(), lifetime())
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
            interceptors.append(lambda send: send().close() or fail(http.client.IncompleteRead(b"")))
            outcome, stored = cart.add("milk"), other.items()
            assert other.remove("milk")
            print(outcome, stored, cart.flush(), other.items())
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
                print(sibling()["value"])
            """);

        Assert.Equal("[1]", output);
    }

    [Fact]
    public async Task Threads_and_instances_share_one_actor_and_lose_nothing() => Assert.Equal(
        "True 40 [40]",
        await RunAsync("threads", """
            import concurrent.futures
            with concurrent.futures.ThreadPoolExecutor(8) as pool:
                outcomes = list(pool.map(lambda number: Cart(node, key).add(str(number)), range(40)))
            print(all(outcomes), len(other.items()), adds_per_actor())
            """));

    [Fact]
    public async Task Forked_process_uses_neither_the_actor_nor_the_lock_of_its_parent()
    {
        Requires.Unix("fork");

        // The child adds its item between the parent's read and write. With one actor, both adds would be number 2.
        var output = await RunAsync("fork", """
            def fork_and_send(send):
                if os.fork() == 0:
                    import signal
                    signal.alarm(120)
                    os._exit(0 if cart.add("eggs") else 1)
                assert os.wait()[1] == 0
                return send()

            assert cart.add("milk")
            interceptors.append(fork_and_send)
            print(cart.add("ham"), other.items(), cart.remove("milk"), adds_per_actor())
            """);

        Assert.Equal("True ['eggs', 'ham', 'milk'] True [1, 2]", output);
    }

    [Theory]
    [InlineData("deleted", "cart._send('DELETE')")]
    [InlineData("expired", "cart._send('PUT', json.dumps({'value': 'x'}).encode(), {'expires_at_ms': 1})")]
    public async Task Cart_that_is_gone_starts_empty_with_a_new_actor(string key, string removal) => Assert.Equal(
        "[] True 404 True ['eggs'] False False",
        await RunAsync(key, $"""
            assert Cart(node, key, ttl_seconds=9000).add("milk")
            actors = _Set.from_json(sibling()["value"]).seen
            {removal}
            print(cart.items(), cart.flush(), cart._send("GET")[0], cart.add("eggs"), other.items(), lifetime(),
                  any(actor in sibling()["value"] for actor in actors))
            """));

    [Theory]
    [InlineData("bare-404", "pass")]
    [InlineData("old-tombstone", "assert other.add('ham') and cart._send('DELETE')")]
    public async Task Stale_404_is_not_a_delete(string key, string history) => Assert.Equal(
        "['milk'] True []",
        await RunAsync(key, $"""
            {history}
            stale = record_read()
            assert cart.add("milk")
            read_interceptors += [stale, stale]
            print(cart.items(), cart.remove("milk"), other.items())
            """));

    [Fact]
    public async Task Cart_that_has_left_no_trace_for_ten_minutes_counts_as_deleted() => Assert.Equal(
        "['milk'] []",
        await RunAsync("reaped", """
            bare_404, time.monotonic = record_read(), lambda: 0
            assert cart.add("milk")
            read_interceptors += [bare_404, bare_404]
            time.monotonic = lambda: 599
            before = cart.items()
            time.monotonic = lambda: 601
            print(before, cart.items())
            """));

    [Fact]
    public async Task Change_keeps_the_expiry_unless_its_cart_has_a_TTL() => Assert.Equal(
        "False 9000.0 9000.0 5000.0",
        await RunAsync("expiring", """
            lasting, brief = Cart(node, key, ttl_seconds=9000), Cart(node, key, ttl_seconds=5000)
            print(cart.add("milk") and lifetime(), lasting.add("eggs") and lifetime(),
                  other.remove("milk") and lifetime(), brief.add("ham") and lifetime())
            """));

    [Fact]
    public async Task Stale_read_does_not_remove_the_expiry() => Assert.Equal(
        "9000.0",
        await RunAsync("stale-expiry", """
            assert cart.add("milk")
            stale = record_read()
            assert Cart(node, key, ttl_seconds=9000).add("ham")
            read_interceptors.append(stale)
            assert cart.add("eggs") and other.remove("ham")
            print(lifetime())
            """));

    [Fact]
    public async Task Flush_through_another_instance_uses_the_TTL_of_the_change() => Assert.Equal(
        "False True 9000.0",
        await RunAsync("unconfirmed-expiry", """
            assert cart.add("milk")
            interceptors.append(lambda send: fail(status(504)))
            print(Cart(node, key, ttl_seconds=9000).add("ham"), cart.flush(), lifetime())
            """));

    [Fact]
    public async Task Process_forgets_old_carts_but_not_their_unconfirmed_changes() => Assert.Equal(
        "3 True ['milk']",
        await RunAsync("evicted", """
            MAX_REMEMBERED_CARTS = 3
            interceptors.append(lambda send: fail(status(504)))
            assert not cart.add("milk")
            for number in range(6):
                Cart(node, f"{key}-{number}").items()
            print(len(_processes[os.getpid()][1]), cart.flush(), other.items())
            """));

    private async Task<string> RunAsync(string key, string statements)
    {
        var example = await File.ReadAllTextAsync(Repository.GetPath("examples/cart.py"), Cancellation);
        return await PythonProcess.RunAsync($"{example}\n{Harness}\n{statements}", server.Address.AbsoluteUri, key);
    }
}

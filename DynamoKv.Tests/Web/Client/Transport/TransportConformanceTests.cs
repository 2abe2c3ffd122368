using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Client.Examples;
using DynamoKv.Tests.Testing.Transport;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Runs the same client operations over HTTP and in the simulator, and expects the same results.</summary>
[Slow]
public sealed class TransportConformanceTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private const int MaxValueBytes = 1024 * 1024;

    private static readonly WriteOptions IfAbsent = new() { WriteQuorum = 3, IfAbsent = true };

    [Fact]
    public Task Siblings_and_deletes_conform() => CompareAsync(
        "Values:0 NotFound Applied Applied Values:2 Applied Values:1 Applied Applied Values:1 Applied Values:0",
        async run =>
        {
            var missing = await run.GetAsync("siblings");
            await run.DeleteAsync(KeyContext.Blind("siblings"));
            await run.PutAsync(missing!.Context, "milk");
            await run.PutAsync(missing.Context, "eggs");
            await run.PutAsync((await run.GetAsync("siblings"))!.Context, "both");
            var merged = await run.GetAsync("siblings");
            await run.DeleteAsync(merged!.Context);
            await run.PutAsync(merged.Context, "concurrent with the delete");
            await run.GetAsync("siblings");
            await run.DeleteAsync(KeyContext.Blind("siblings"));
            await run.GetAsync("siblings");
        });

    [Theory]
    [InlineData(null)]
    [InlineData(" ")]
    [InlineData(" image/png ")]
    [InlineData("application/json; charset=utf-8")]
    public Task Content_types_and_expiry_conform(string? mediaType) => CompareAsync("Applied Values:1", async run =>
    {
        var options = new WriteOptions { WriteQuorum = 3, TimeToLive = TimeSpan.FromDays(900, milliseconds: 1) };
        var value = new BinaryData(new byte[] { 0xFF, 0, 1 }, mediaType);
        await run.PutAsync(KeyContext.Blind($"type/{mediaType}"), value, options);
        await run.GetAsync($"type/{mediaType}");
    });

    [Fact]
    public Task Primary_quorums_and_timeouts_conform() => CompareAsync(
        "Applied InvalidRequest InvalidRequest Values:1 InvalidRequest InvalidRequest",
        async run =>
        {
            var (key, minute) = (KeyContext.Blind("primaries"), TimeSpan.FromMinutes(1));
            var write = new WriteOptions { WriteQuorum = 3, PrimaryWriteQuorum = 3, QuorumTimeout = minute };
            var read = new GetOptions { ReadQuorum = 3, PrimaryReadQuorum = 3, QuorumTimeout = minute };
            await run.PutAsync(key, "1", write);
            await run.PutAsync(key, "2", write with { PrimaryWriteQuorum = 4 });
            await run.PutAsync(key, "3", write with { QuorumTimeout = minute + TimeSpan.FromTicks(1) });
            await run.GetAsync(key.Key, read);
            await run.GetAsync(key.Key, read with { PrimaryReadQuorum = 4 });
            await run.GetAsync(key.Key, read with { QuorumTimeout = 2 * minute });
        });

    [Fact]
    public Task Conditional_writes_conform() => CompareAsync(
        "ConditionFailed NotFound Applied ConditionFailed ConditionFailed Applied ConditionFailed ConditionFailed "
        + "ConditionFailed InvalidRequest Applied Values:1 Applied Applied",
        async run =>
        {
            var key = KeyContext.Blind("conditional");
            await run.PutAsync(key, "0", IfMatch("*"));
            await run.DeleteAsync(key, IfMatch("*"));
            var first = (await run.PutAsync(key, "1", IfAbsent))!.ETag;
            await run.PutAsync(key, "2", IfAbsent);
            await run.PutAsync(key, "3", IfMatch("W/\"other\""));
            await run.PutAsync(key, "4", IfMatch($"\"other\", W/{first}"));
            await run.PutAsync(key, "5", IfMatch(first));
            await run.DeleteAsync(key, IfMatch(first));
            await run.DeleteAsync(key, IfAbsent);
            await run.PutAsync(key, "6", IfMatch("\"unclosed"));
            await run.PutAsync(key, "7", IfMatch("*"));
            await run.DeleteAsync(key, IfMatch((await run.GetAsync(key.Key))!.ETag));
            await run.PutAsync(key, "8", IfAbsent);
        });

    [Fact]
    public Task Foreign_contexts_conform() => CompareAsync("Applied InvalidRequest Values:0 Applied", async run =>
    {
        var foreign = (await run.PutAsync(KeyContext.Blind("context/source"), "v"))!.Context!.Token!;
        await run.PutAsync(KeyContext.FromToken("context/target", foreign), "v");
        await run.GetAsync("context/target");
        var clock = VectorClock.Empty.Including(new Dot(new VersionActor(new NodeId("Z"), 1), 7));
        await run.PutAsync(KeyContext.FromToken("context/forged", new CausalContext(clock, null).Encode()), "v");
    });

    [Fact]
    public Task Invalid_requests_conform() => CompareAsync(
        string.Join(' ', Enumerable.Repeat("InvalidRequest", 13)) + " Applied",
        async run =>
        {
            var key = KeyContext.Blind("invalid");
            await run.GetAsync("nul\0");
            await run.GetAsync(new string('k', 2_000));
            await run.GetAsync(key.Key, quorum: 4);
            await run.PutAsync(key, "v", new WriteOptions { WriteQuorum = 4 });
            await run.PutAsync(key, "v", new WriteOptions { TimeToLive = TimeSpan.MaxValue });
            await run.PutAsync(key, "v", IfMatch("é"));
            await run.PutAsync(KeyContext.FromToken(key.Key, "not a context"), "v");
            await run.PutAsync(KeyContext.FromToken(key.Key, "line\nbreak"), "v");
            await run.PutAsync(KeyContext.FromToken(key.Key, " "), "v");
            await run.DeleteAsync(KeyContext.FromToken(key.Key, "AAAA"));
            await run.PutAsync(key, BinaryData.FromString("v", "text/é"));
            await run.PutAsync(key, BinaryData.FromString("v", new string('t', 256)));
            await run.PutAsync(key, new BinaryData(new byte[MaxValueBytes + 1]));
            await run.PutAsync(key, new BinaryData(new byte[MaxValueBytes]));
        });

    [Fact]
    public Task The_sibling_limit_conforms() => CompareAsync(
        $"Values:0 {string.Join(' ', Enumerable.Repeat("Applied", 100))} TooManySiblings Values:100 Applied",
        async run =>
        {
            var stale = (await run.GetAsync("crowded"))!.Context;
            for (var count = 0; count <= 100; count++)
            {
                await run.PutAsync(stale, $"{count}");
            }

            await run.PutAsync((await run.GetAsync("crowded"))!.Context, "merged");
        });

    [Fact]
    public Task Batches_conform() => CompareAsync(
        "Values:0 Applied Values:1 ConditionFailed Applied Values:2 InvalidRequest InvalidRequest InvalidRequest "
        + "NotFound Applied Applied Values:0",
        run =>
        {
            var (key, value) = (KeyContext.FromToken("batch", "AQAA"), BinaryData.FromString("1", "application/json"));
            var other = KeyContext.Blind("batch\0other");
            return run.BatchAsync(
                new BatchOperation.Get(key.Key),
                new BatchOperation.Put(key, value, new WriteOptions { TimeToLive = TimeSpan.FromDays(900) }),
                new BatchOperation.Get(key.Key),
                new BatchOperation.Put(key, value, new WriteOptions { IfAbsent = true }),
                new BatchOperation.Put(key, BinaryData.FromString("2")),
                new BatchOperation.Get(key.Key),
                new BatchOperation.Put(KeyContext.FromToken(key.Key, "not a context"), value),
                new BatchOperation.Put(key, new BinaryData(new byte[MaxValueBytes + 1])),
                new BatchOperation.Get(new string('k', 2_000)),
                new BatchOperation.Delete(other),
                new BatchOperation.Put(other, value),
                new BatchOperation.Delete(other, new WriteOptions { IfMatch = "*" }),
                new BatchOperation.Get(other.Key));
        });

    [Theory]
    [InlineData("tagged")]
    [InlineData("tagged \"é\"")]
    public Task A_batch_reports_the_tag_and_times_that_a_read_does(string key) => RunOnBothAsync(async client =>
    {
        var (empty, value) = (KeyContext.FromToken(key, "AQAA"), BinaryData.FromString("1"));
        var put = new BatchOperation.Put(empty, value, new WriteOptions { TimeToLive = TimeSpan.FromDays(900) });

        var results = await client.BatchAsync([put, new BatchOperation.Get(key)], CancellationToken.None);

        var read = await client.GetAsync(key, null, CancellationToken.None);
        var (expected, actual) = (read.Siblings[0], results[1].Read!.Siblings[0]);
        Assert.Equal(read.ETag, results[0].Write!.ETag);
        Assert.Equal((expected.WrittenAt, expected.ExpiresAt), (actual.WrittenAt, actual.ExpiresAt));
        Assert.NotNull(actual.ExpiresAt);
        Assert.Null((await client.BatchAsync([put], CancellationToken.None))[0].Write!.ETag); // It left siblings.
    });

    [Fact]
    public Task A_null_tag_is_refused_unless_the_key_must_be_absent() => RunOnBothAsync(async client =>
    {
        var (token, value) = (CancellationToken.None, BinaryData.FromString("1"));
        var read = await client.GetAsync("untagged", null, token);
        var options = new WriteOptions { IfMatch = read.ETag };

        await Assert.ThrowsAsync<ArgumentException>(() => client.PutAsync(read.Context, value, options, token));
        await Assert.ThrowsAsync<ArgumentException>(() => client.DeleteAsync(read.Context, options, token));
        await Assert.ThrowsAsync<ArgumentException>(
            () => client.BatchAsync([new BatchOperation.Put(read.Context, value, options)], token));
        var created = await client.PutAsync(read.Context, value, options with { IfAbsent = true }, token);
        var replaced = await client.PutAsync(read.Context, value, options with { IfMatch = created.ETag }, token);
        Assert.Equal((WriteOutcome.Applied, WriteOutcome.Applied), (created.Outcome, replaced.Outcome));
    });

    [Fact]
    public Task Key_listing_conforms() => CompareAsync(
        "Applied Applied Applied Applied Applied Keys:3 Keys:0",
        async run =>
        {
            // UTF-8 and UTF-16 order the first two keys differently.
            foreach (var name in new[] { "😀", "\uFFFD", "deleted", "a" })
            {
                await run.PutAsync(KeyContext.Blind($"list/{name}"), name);
            }

            await run.DeleteAsync(KeyContext.Blind("list/deleted"));
            await run.ListAsync("list/");
            await run.ListAsync("list/none");
        });

    private static WriteOptions IfMatch(string? tags) => new() { WriteQuorum = 3, IfMatch = tags };

    private async Task RunOnBothAsync(Func<IDynamoKvClient, Task> test)
    {
        using var client = server.Connect();
        await test(client);
        await Simulate.RunAsync(world => test(world.Client("ann")));
    }

    private async Task CompareAsync(string outcomes, Func<ClientTranscript, Task> script)
    {
        using var client = server.Connect();
        var overHttp = new ClientTranscript(client);
        await script(overHttp);
        Assert.Equal(outcomes, overHttp.Outcomes);

        await Simulate.RunAsync(async world =>
        {
            var simulated = new ClientTranscript(world.Client("ann"));
            await script(simulated);
            Assert.Equal(overHttp.Lines, simulated.Lines);
        });
    }
}

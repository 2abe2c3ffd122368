using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Client.Mergeable;
using static DynamoKv.Tests.Client.Examples.MigrationExample;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Runs the manual's rewrite of old documents in a simulated cluster, beside other clients.</summary>
public sealed class MigrationExampleTests
{
    private const string Key = "product/tea";
    private const string Old = """{"version":1,"price":250,"color":"green"}""";
    private const string New = """{"version":2,"price":2.5,"color":"green"}""";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly GetOptions StrictRead = new() { SloppyQuorum = false };
    private static readonly WriteOptions OneMinute = new() { TimeToLive = TimeSpan.FromMinutes(1) };

    public static TheoryData<string, int> Races =>
        new MatrixTheoryData<string, int>(["put", "delete", "expiry"], [0, 1]);

    [Fact]
    public Task An_update_alone_can_keep_the_old_form() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("app");
        await StoreAsync(client, Key, null, Old);

        await client.UpdateAsync<Product>(Key, product => product!, Dearest, null, None);

        Assert.Equal([Old], await ReadAsync(client, Key));
    });

    [Fact]
    public Task Rewrites_each_old_document_once_and_merges_its_siblings() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("app");
        await StoreAsync(client, Key, null, Old);
        await StoreAsync(client, "product/siblings", null, """{"version":2,"price":1}""", Old);
        await StoreAsync(client, "review/tea", null, Old);

        Assert.Empty(await RewriteAsync(client, Dearest));
        var rewritten = await client.GetAsync(Key, null, None);
        Assert.Empty(await RewriteAsync(client, Dearest));

        Assert.Equal([New], await ReadAsync(client, Key));
        Assert.Equal([New], await ReadAsync(client, "product/siblings"));
        Assert.Equal([Old], await ReadAsync(client, "review/tea"));
        Assert.Equal(rewritten.ETag, (await client.GetAsync(Key, null, None)).ETag);
    });

    [Fact]
    public Task A_rewritten_document_still_expires() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("app");
        await StoreAsync(client, Key, OneMinute, Old);
        await world.DelayAsync(TimeSpan.FromSeconds(55));

        Assert.Empty(await RewriteAsync(client, Dearest));

        Assert.Equal([New], await ReadAsync(client, Key));
        await world.DelayAsync(TimeSpan.FromSeconds(6));
        Assert.Empty(await ReadAsync(client, Key));
    });

    [Theory]
    [MemberData(nameof(Races))]
    public Task A_change_during_the_rewrite_wins(string change, int step) => Simulate.RunAsync(async world =>
    {
        var (app, job) = (world.Client("app"), world.Client("job"));
        await StoreAsync(app, Key, OneMinute, Old);
        var context = (await app.GetAsync(Key, null, None)).Context;
        var interrupted = new InterruptedClient(job, step, () => change switch
        {
            "put" => app.PutAsync(context, """{"version":1,"price":900}""", null, None),
            "delete" => app.DeleteAsync(context, null, None),
            _ => world.DelayAsync(TimeSpan.FromSeconds(61)),
        });

        var unfinished = await RewriteAsync(interrupted, Dearest);

        Assert.Equal(step == 0 ? [] : [Key], unfinished);
        Assert.Empty(await RewriteAsync(job, Dearest));
        Assert.Equal(change == "put" ? ["""{"version":2,"price":9}"""] : [], await ReadAsync(app, Key));
    });

    [Fact]
    public Task A_write_that_read_before_the_rewrite_becomes_a_sibling() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("app");
        await StoreAsync(client, Key, null, Old);
        var read = await client.GetAsync(Key, null, None);
        await RewriteAsync(client, Dearest);

        await client.PutJsonAsync(read.Context, new Product { Price = 9 }, null, None);

        Assert.Equal([New, """{"version":2,"price":9}"""], await ReadAsync(client, Key));
    });

    [Theory]
    [InlineData(true, WriteOutcome.ConditionFailed)]
    [InlineData(false, WriteOutcome.Applied)]
    public Task Only_a_conditional_delete_notices_a_rewrite(bool isConditional, WriteOutcome outcome) =>
        Simulate.RunAsync(async world =>
        {
            var client = world.Client("app");
            await StoreAsync(client, Key, null, Old);
            var read = await client.GetAsync(Key, null, None);
            await RewriteAsync(client, Dearest);

            var options = isConditional ? new WriteOptions { IfMatch = read.ETag } : null;
            var response = await client.DeleteAsync(read.Context, options, None);

            Assert.Equal(outcome, response.Outcome);
            Assert.Equal([New], await ReadAsync(client, Key));
        });

    [Slow]
    [Fact]
    public Task Faults_and_a_concurrent_writer_lose_no_confirmed_price() => Simulate.HuntAsync(200, async world =>
    {
        var (app, job) = (world.Client("app"), world.Client("job"));
        await world.SetUpAsync(() => StoreAsync(app, Key, null, Old));
        WriteResponse? raised = null;
        List<string>? unfinished = null;

        var errors = await Task.WhenAll(
            Record.ExceptionAsync(async () => unfinished = await RewriteAsync(job, Dearest)).AsTask(),
            Record.ExceptionAsync(async () => raised = await RaiseAsync()).AsTask());
        await world.SettleAsync();

        world.Sometimes("a key needed another run", unfinished is [_]);
        Assert.All(errors.OfType<Exception>(), error => Assert.IsType<DynamoKvException>(error));
        Assert.Empty(await RewriteAsync(job, Dearest));
        var raisedForm = New.Replace("2.5", "9", StringComparison.Ordinal);
        string[] allowed = raised?.Outcome == WriteOutcome.Applied ? [raisedForm] : [raisedForm, New];
        Assert.Contains(Assert.Single(await ReadAsync(app, Key)), allowed);

        async Task<WriteResponse> RaiseAsync()
        {
            await world.DelayAsync(TimeSpan.FromMilliseconds(world.Random.Next(50)));
            return await app.UpdateAsync<Product>(
                Key, old => new() { Price = 9, Others = old!.Others }, Dearest, new() { Read = StrictRead }, None);
        }
    });

    private static Product Dearest(IReadOnlyList<Product> siblings) => siblings.MaxBy(product => product.Price)!;

    private static async Task StoreAsync(
        IDynamoKvClient client, string key, WriteOptions? options, params string[] siblings)
    {
        var context = (await client.GetAsync(key, null, None)).Context;
        foreach (var sibling in siblings)
        {
            await client.PutAsync(context, sibling, options, None);
        }
    }

    private static async Task<string[]> ReadAsync(IDynamoKvClient client, string key) =>
        [.. (await client.GetAsync(key, null, None)).Siblings.Select(one => one.Value.ToString())
            .Order(StringComparer.Ordinal)];

    /// <summary>Lets another client act before the rewrite's read (step 0) or before its update (step 1).</summary>
    private sealed class InterruptedClient(IDynamoKvClient inner, int step, Func<Task> interrupt)
        : ForwardingClient(inner)
    {
        public override async Task<GetResult> GetAsync(
            string key, GetOptions? options, CancellationToken cancellationToken)
        {
            await (step == 0 ? interrupt() : Task.CompletedTask);
            var read = await base.GetAsync(key, options, cancellationToken);
            await (step == 1 ? interrupt() : Task.CompletedTask);
            return read;
        }
    }
}

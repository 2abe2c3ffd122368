using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Runs the C# examples of the client's documentation against a server.</summary>
public sealed class ApplicationExampleTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ManualCodeBlocks.ManualPage)]
    [InlineData(ManualCodeBlocks.SessionsPage)]
    [InlineData(ManualCodeBlocks.PackagePage)]
    public void Every_CSharp_block_is_in_the_compiled_examples(string page)
    {
        var source = File.ReadAllText(Repository.GetPath("DynamoKv.Tests/Web/Client/Examples/ApplicationExamples.cs"))
            .Replace("\n        ", "\n", StringComparison.Ordinal)
            + File.ReadAllText(Repository.GetPath("DynamoKv.Tests/Engine/Client/Examples/MigrationExample.cs"))
                .Replace("\n    ", "\n", StringComparison.Ordinal)
            + File.ReadAllText(Repository.GetPath("examples/sessions/Program.cs"))
            + string.Concat(Directory.GetFiles(Repository.GetPath("examples/cart"), "*.cs").Select(File.ReadAllText));
        var blocks = ManualCodeBlocks.Read(page, "csharp");

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains("\n" + block, source, StringComparison.Ordinal));
    }

    [Fact]
    public void Manual_explains_every_outcome_and_error()
    {
        var page = File.ReadAllText(Repository.GetPath(ManualCodeBlocks.ManualPage));

        Assert.All(
            Enum.GetNames<WriteOutcome>().Concat(Enum.GetNames<DynamoKvError>()),
            name => Assert.Contains($"| `{name}` |", page, StringComparison.Ordinal));
    }

    [Fact]
    public void Manual_lists_the_default_options()
    {
        var page = File.ReadAllText(Repository.GetPath(ManualCodeBlocks.ManualPage));
        var options = new DynamoKvClientOptions();
        string[] rows =
        [
            $"| `ConnectTimeout` | {options.ConnectTimeout.TotalSeconds} s |",
            $"| `AttemptTimeout` | {options.AttemptTimeout.TotalSeconds} s |",
            $"| `Retry.MaxAttempts` | {options.Retry.MaxAttempts} |",
            $"| `Retry.InitialDelay` | {options.Retry.InitialDelay.TotalMilliseconds} ms |",
            $"| `Retry.MaxDelay` | {options.Retry.MaxDelay.TotalSeconds} s |",
            $"| `Retry.Budget` | {options.Retry.Budget} |",
            $"| `MaxCacheBytes` | {options.MaxCacheBytes >> 20} MiB |",
        ];

        Assert.All(rows, row => Assert.Contains(row, page, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_update_that_changes_a_migrated_value_stores_the_new_form()
    {
        using var client = server.Connect();
        await client.PutJsonAsync(KeyContext.Blind("product"), new { Version = 1, Price = 1250 }, null, Cancellation);

        await client.UpdateAsync<MigrationExample.Product>(
            "product", product => new() { Price = product!.Price + 1 }, all => all[0], null, Cancellation);

        var stored = Assert.Single((await client.GetAsync("product", cancellationToken: Cancellation)).Siblings);
        Assert.Equal("""{"version":2,"price":13.5}""", stored.Value.ToString());
    }

    [Fact]
    public async Task Rewrite_stores_the_new_form_as_JSON_and_keeps_the_expiration()
    {
        using var client = server.Connect();
        var oneDay = new WriteOptions { TimeToLive = TimeSpan.FromDays(1) };
        var old = new { Version = 1, Price = 50, Size = 3 };
        await client.PutJsonAsync(KeyContext.Blind("product/1"), old, oneDay, Cancellation);
        var before = Assert.Single((await client.GetAsync("product/1", null, Cancellation)).Siblings);

        Assert.Empty(await MigrationExample.RewriteAsync(client, all => all[0]));

        var after = Assert.Single((await client.GetAsync("product/1", null, Cancellation)).Siblings);
        Assert.Equal("""{"version":2,"price":0.5,"size":3}""", after.Value.ToString());
        Assert.Equal(before.Value.MediaType, after.Value.MediaType);
        Assert.Equal(before.ExpiresAt!.Value, after.ExpiresAt!.Value, TimeSpan.FromMinutes(1));
    }

    [Fact]
    public async Task Quick_start_adds_an_item()
    {
        using var reader = server.Connect();
        Assert.False((await reader.GetAsync("cart/bob", null, Cancellation)).Exists);

        var (_, items) = await ApplicationExamples.QuickStartAsync(server.Address);

        Assert.Equal(["milk"], items);
    }

    [Fact]
    public async Task Both_ways_to_create_a_client_reach_the_server()
    {
        var (node, caFile) = (server.Address, Path.GetTempFileName());
        using var writer = server.Connect();
        await writer.PutAsync(KeyContext.Blind("connected"), "yes", null, Cancellation);
        var services = new ServiceCollection();
        services.AddDynamoKvClient(options => options.Nodes.Add(node));
        await using var provider = services.BuildServiceProvider();
        try
        {
            await File.WriteAllTextAsync(caFile, CreateCertificatePem(), Cancellation);

            GetResult[] reads =
            [
                await ApplicationExamples.ConnectAsync(node, node, node, "token", caFile),
                await provider.GetRequiredService<IDynamoKvClient>().GetAsync("connected", null, Cancellation),
            ];

            Assert.All(reads, read => Assert.Equal("yes", Assert.Single(read.Siblings).Value.ToString()));
        }
        finally
        {
            File.Delete(caFile);
        }
    }

    [Fact]
    public async Task Put_with_the_context_of_a_read_supersedes_its_siblings()
    {
        using var client = server.Connect();
        var missing = await client.GetAsync("greeting", null, Cancellation);
        await client.PutAsync(missing.Context, "hey", null, Cancellation);
        await client.PutAsync(missing.Context, "hi", null, Cancellation);

        Assert.Equal(["hey", "hi"], (await ApplicationExamples.GreetAsync(client)).Before.Order());
        Assert.Equal(["hello"], (await ApplicationExamples.GreetAsync(client)).Before);
    }

    [Fact]
    public async Task Cart_keeps_a_removal_that_is_concurrent_with_an_add()
    {
        using var laptop = server.Connect();
        var cart = new SharedSet(laptop, "cart/alice");
        await cart.AddAsync("eggs", Cancellation);
        using var http = new HttpClient(
            new InterruptedWriteHandler { BeforeWrite = () => cart.RemoveAsync("eggs", Cancellation) });
        using var phone = server.Connect(http);

        await new SharedSet(phone, "cart/alice").AddAsync("ham", Cancellation);

        Assert.Equal(2, (await laptop.GetAsync("cart/alice", null, Cancellation)).Siblings.Count);
        Assert.Equal(["ham"], await cart.GetAsync(Cancellation));
    }

    [Fact]
    public async Task Counter_adds_and_subtracts()
    {
        using var client = server.Connect();

        Assert.Equal(3, await ApplicationExamples.CountAsync(client));
    }

    [Fact]
    public async Task Second_editor_of_a_new_or_existing_page_must_reload()
    {
        using var client = server.Connect();
        foreach (var text in new[] { "created", "edited" })
        {
            var read = await client.GetAsync("page", null, Cancellation);

            Assert.Equal("Saved.", await ApplicationExamples.SaveAsync(client, read, text));
            Assert.Contains("has changed", await ApplicationExamples.SaveAsync(client, read, "stale"));
            var stored = await client.GetAsync("page", null, Cancellation);
            Assert.Equal(text, Assert.Single(stored.Siblings).Value.ToString());
        }
    }

    [Fact]
    public async Task Save_whose_response_is_lost_is_reported_as_possibly_saved()
    {
        using var http = new HttpClient(new InterruptedWriteHandler { LosesResponse = true });
        using var client = server.Connect(http);
        var read = await client.GetAsync("lost-page", null, Cancellation);

        Assert.Contains("may have been saved", await ApplicationExamples.SaveAsync(client, read, "text"));
    }

    [Fact]
    public async Task Increment_whose_response_is_lost_counts_once()
    {
        using var http = new HttpClient(new InterruptedWriteHandler { LosesResponse = true });
        using var client = server.Connect(http);

        var response = await ApplicationExamples.LikeAsync(new SharedCounter(client, "lost-like"));

        Assert.Equal(WriteOutcome.Applied, response.Outcome);
        Assert.Equal(1, await new SharedCounter(client, "lost-like").GetAsync(Cancellation));
    }

    [Fact]
    public async Task Idempotent_update_is_repeated_after_a_lost_response()
    {
        var handler = new InterruptedWriteHandler { LosesResponse = true };
        using var http = new HttpClient(handler);
        using var client = server.Connect(http);

        Assert.Equal(WriteOutcome.Applied, (await ApplicationExamples.RecordScoreAsync(client, 70)).Outcome);
        Assert.Equal(2, handler.Writes);
        await ApplicationExamples.RecordScoreAsync(client, 40);
        var stored = await client.GetAsync("high-score", null, Cancellation);
        Assert.Equal("70", Assert.Single(stored.Siblings).Value.ToString());
    }

    private static string CreateCertificatePem()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=Example CA", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        return certificate.ExportCertificatePem();
    }
}

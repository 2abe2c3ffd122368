namespace DynamoKv.Tests.Api.Riak;

/// <summary>Tests Riak listings while nodes are down. It has its own server, because it crashes nodes.</summary>
public sealed class RiakListingTests(RiakServer server) : IClassFixture<RiakServer>
{
    [Fact]
    public async Task A_listing_is_complete_or_fails()
    {
        string[] keys = [.. Enumerable.Range(1_000, 501).Select(number => FormattableString.Invariant($"{number}"))];
        var lines = string.Concat(keys.Select(key => $$"""{"key":"riak:default/carts/{{key}}","value":"milk"}""" + "\n"));
        await server.SendAsync(HttpMethod.Post, "/api/v1/import", ServerFixture.CreateTextContent(lines, "application/x-ndjson"));

        Crash("A");
        Assert.Equal(keys, (await server.GetAsync("/buckets/carts/keys?keys=true"))["keys"].GetStrings());

        Crash("B");
        (await server.GetAsync("/buckets/carts/keys?keys=true")).AssertPlainText(503, "their keys: A, B");
        (await server.GetAsync("/riak/carts?keys=stream&props=false")).AssertPlainText(503, "their keys: A, B");
        (await server.GetAsync("/buckets?buckets=stream")).AssertPlainText(503, "their keys: A, B");
    }

    private void Crash(string node) =>
        server.Runs.Main.Controls!.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
}

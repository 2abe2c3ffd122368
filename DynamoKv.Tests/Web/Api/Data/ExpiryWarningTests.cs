using System.Text.Json;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests the warnings about puts that destroy a value, in a simulation and on a real node.</summary>
public sealed class ExpiryWarningTests(SharedServer simulator, LiveServerFixture node)
    : IClassFixture<LiveServerFixture>
{
    private const string Expired = "The value expired at once";
    private const string Empty = "An empty value was stored";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_an_expiry_in_the_past_gets_a_warning(bool isReal)
    {
        var (server, root) = GetTarget(isReal);
        var path = $"{root}/data/login";
        var everywhere = $"{path}?w={(isReal ? 2 : 3)}"; // Writing to all N replicas prevents siblings.
        await server.PutAsync(everywhere, new { value = "old", ttl_seconds = 86_400 });
        var seconds = (long)(await server.GetAsync(path))["siblings"][0].GetProperty("expires_at").GetDouble();
        var past = isReal ? (seconds - 172_800) * 1_000 : 1; // A simulation starts at time 0.

        var kept = await server.PutAsync($"{everywhere}&expires_at_ms={seconds * 1_000}", new { value = "kept" });
        var lost = await server.PutAsync($"{everywhere}&expires_at_ms={past}", new { value = "lost" });

        Assert.Equal((200, null), (kept.Status, GetMessage(kept.Json)));
        Assert.Equal(200, lost.Status);
        Assert.StartsWith(Expired, GetMessage(lost.Json), StringComparison.Ordinal);
        Assert.Equal(404, (await server.GetAsync(path)).Status);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_ttl_without_a_body_needs_a_content_type(bool isReal)
    {
        var (server, root) = GetTarget(isReal);
        var path = $"{root}/data/lease";
        await server.PutAsync($"{path}?w={(isReal ? 2 : 3)}", new { value = "old" });
        using var empty = ServerFixture.CreateTextContent("", "application/octet-stream");

        var plain = await server.SendAsync(HttpMethod.Put, $"{root}/data/marker");
        var untyped = await server.SendAsync(HttpMethod.Put, $"{path}?ttl_seconds=30");
        var kept = await server.GetAsync(path);
        var typed = await server.SendAsync(HttpMethod.Put, $"{path}?ttl_seconds=30", empty);

        Assert.Equal((200, null), (plain.Status, GetMessage(plain.Json)));
        untyped.AssertProblem(400, "only the TTL");
        Assert.Equal("old", kept["value"].GetString());
        Assert.Equal((200, ""), (typed.Status, typed["value"].GetString()));
        Assert.StartsWith(Empty, GetMessage(typed.Json), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_expiry_of_zero_is_refused(bool isReal)
    {
        var (server, root) = GetTarget(isReal);
        var path = $"{root}/data/forever";
        await server.PutAsync(path, new { value = "old" });

        (await server.PutAsync($"{path}?expires_at_ms=0", new { value = "new" })).AssertProblem(400, "Omit");

        Assert.Equal("old", (await server.GetAsync(path))["value"].GetString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_batch_warns_only_about_a_stored_empty_value_with_a_ttl(bool isReal)
    {
        var (server, root) = GetTarget(isReal);
        using var body = ServerFixture.CreateTextContent(
            """
            {"op":"put","key":"a","value":"","ttl_seconds":86400}
            {"op":"put","key":"b","value":"v","ttl_seconds":86400}
            {"op":"put","key":"c","value":""}
            {"op":"put","key":"b","ttl_seconds":86400}
            {"op":"put","key":"b","value":"","ttl_seconds":86400,"if_none_match":"*"}
            """,
            "application/x-ndjson");

        var response = await server.SendAsync(HttpMethod.Post, $"{root}/data:batch", body);

        var lines = response.JsonLines;
        Assert.Equal([200, 200, 200, 400, 412], lines.Select(line => line.GetProperty("status").GetInt32()));
        Assert.StartsWith(Empty, GetMessage(lines[0]), StringComparison.Ordinal);
        Assert.All(lines.Skip(1), line => Assert.Null(GetMessage(line)));
        Assert.Contains("only the TTL", lines[3].GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(999, true)]
    [InlineData(1_000, true)]
    [InlineData(3_600_000, true)]
    [InlineData(1_800_000_000, true)]
    [InlineData(100_000_000_000, true)]
    [InlineData(100_000_000_001, false)]
    public async Task Only_a_real_node_refuses_seconds_and_durations(long time, bool isRefused)
    {
        var path = $"/data/unit-{time}";
        await node.PutAsync($"/api/v1{path}?w=2", new { value = "old" });

        var real = await node.PutAsync($"/api/v1{path}?w=2&expires_at_ms={time}", new { value = "new" });
        var simulated = await simulator.PutAsync(
            $"{simulator.CreateIsolatedRun()}{path}?expires_at_ms={time}", new { value = "new" });

        Assert.Equal((isRefused ? 400 : 200, 200), (real.Status, simulated.Status));
        Assert.Equal(isRefused ? 200 : 404, (await node.GetAsync($"/api/v1{path}")).Status);
        if (isRefused)
        {
            Assert.Matches("in seconds, multiply it by 1,000.*duration", real["error"].GetString());
        }
    }

    [Theory]
    [InlineData("/k?expires_at=1800000000", """{"value":"v"}""")]
    [InlineData("/k?expires_at_ms=1800000000.25", """{"value":"v"}""")]
    [InlineData("/k", """{"value":"v","expires_at":1800000000}""")]
    [InlineData("/k", """{"value":"v","expires_at_ms":1800000000}""")]
    [InlineData(":batch", """{"op":"put","key":"k","value":"v","expires_at":1800000000}""")]
    public async Task An_error_about_an_expiry_time_says_to_multiply(string suffix, string json)
    {
        var (method, type) = suffix == ":batch"
            ? (HttpMethod.Post, "application/x-ndjson")
            : (HttpMethod.Put, "application/json");
        using var body = ServerFixture.CreateTextContent(json, type);

        var response = await node.SendAsync(method, $"/api/v1/data{suffix}", body);

        Assert.Matches("multiply .* by 1,000", JsonElement.Parse(response.Text).GetProperty("error").GetString());
    }

    [Fact]
    public async Task A_simulation_adds_its_own_warning()
    {
        var put = await simulator.PutAsync("/api/v1/data/long-empty-lease?ttl_seconds=7200", new { value = "" });

        Assert.Matches($"^{Empty}.* This value can outlive its TTL", GetMessage(put.Json));
    }

    private static string? GetMessage(JsonElement response) =>
        response.TryGetProperty("message", out var message) ? message.GetString() : null;

    private (ServerFixture Server, string Root) GetTarget(bool isReal) =>
        isReal ? (node, "/api/v1") : (simulator, simulator.CreateIsolatedRun());
}

// Tests how the TTL and the content type of a put determine the stored value.

namespace DynamoKv.Tests.Api.Data;

// The in-memory server would change the spelling of a content type.
public sealed class StoredValueTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private const string Form = "application/x-www-form-urlencoded";
    private const string Fetch = "text/plain;charset=UTF-8";

    [Fact]
    public async Task Get_returns_the_expiry_for_a_ttl_set_in_the_body_or_the_query()
    {
        var run = server.CreateIsolatedRun();
        using var bytes = ServerFixture.CreateTextContent("v", "text/plain");
        await server.PutAsync(run + "/data/text", new { value = "v", ttl_seconds = 1_000 });
        await server.SendAsync(HttpMethod.Put, run + "/data/bytes?ttl_seconds=1000", bytes);
        await server.PutAsync(run + "/data/both?ttl_seconds=1000", new { value = "v", ttl_seconds = 1_000 });

        foreach (var key in new[] { "text", "bytes", "both" })
        {
            var version = (await server.GetAsync($"{run}/data/{key}"))["siblings"][0];
            var (written, due) = (version.GetProperty("timestamp").GetDouble(), version.GetProperty("expires_at").GetDouble());
            Assert.Equal(1_000, due - written, tolerance: 0.001);
        }
    }

    [Fact]
    public async Task Rejects_different_ttls_in_the_body_and_the_query()
    {
        var put = await server.PutAsync("/api/v1/data/two-lives?ttl_seconds=5", new { value = "v", ttl_seconds = 6 });

        put.AssertProblem(400, "different values for ttl_seconds");
    }

    [Theory]
    [InlineData(Form, """{"value": "ham"}""")]
    [InlineData(Form, """ {"value": "ham", "context": "AQAA", "ttl": 5}""")]
    [InlineData(Form, """{"ttl_seconds": 5}""")]
    [InlineData(Form, "\uFEFF{\"value\": \"ham\"}")]
    [InlineData(null, """{"value": "ham"}""")]
    [InlineData(Fetch, """{"value":"ham","context":"AQAA"}""")]
    [InlineData(Fetch, """{"value":"ham","ttl_seconds":5}""")]
    public async Task A_json_put_with_a_default_content_type_is_refused_on_both_paths(string? type, string body)
    {
        foreach (var root in new[] { "/api/v1", server.CreateIsolatedRun() })
        {
            var path = $"{root}/data/{Guid.NewGuid():N}";
            await server.PutAsync(path, new { value = "milk" });

            var put = await PutWithExactTypeAsync(path, type, body);

            put.AssertProblem(400, "Content-Type: application/json");
            Assert.Equal("milk", (await server.GetAsync(path))["value"].GetString());
        }
    }

    [Theory]
    [InlineData(Fetch, "ttl_seconds=5000")]
    [InlineData(Fetch, "expires_at_ms=100000000000")]
    [InlineData(Form, "ttl_seconds=5000")]
    [InlineData("text/plain; charset=utf-8", "ttl_seconds=5000")]
    [InlineData("text/plain; charset=utf-8", "expires_at_ms=100000000000")]
    [InlineData(Form + ";charset=UTF-8", "ttl_seconds=5000")]
    public async Task A_ttl_with_an_empty_body_and_a_default_content_type_is_refused(string type, string query)
    {
        foreach (var root in new[] { "/api/v1", server.CreateIsolatedRun() })
        {
            var path = $"{root}/data/{Guid.NewGuid():N}";
            await server.PutAsync(path, new { value = "milk" });

            var put = await PutWithExactTypeAsync($"{path}?{query}", type, "");

            put.AssertProblem(400, "only the TTL");
            Assert.Equal("milk", (await server.GetAsync(path))["value"].GetString());
        }
    }

    [Theory]
    [InlineData(Fetch, "milk", "?ttl_seconds=5000")]
    [InlineData(Fetch, """{"item":"milk"}""", "")]
    [InlineData(Fetch, "", "")]
    [InlineData(Form, "", "")]
    [InlineData("text/plain; charset=utf-8", """{"value":"ham","context":"AQAA"}""", "")]
    [InlineData("text/plain; charset=utf-8", "", "")]
    [InlineData("text/plain", "", "?ttl_seconds=5000")]
    [InlineData("application/octet-stream", "", "?ttl_seconds=5000")]
    public async Task An_ordinary_body_or_a_chosen_content_type_is_stored(string type, string body, string query)
    {
        var path = server.CreateIsolatedRun() + "/data/meant";

        Assert.Equal(200, (await PutWithExactTypeAsync(path + query, type, body)).Status);

        Assert.Equal(body, (await server.GetAsync(path))["value"].GetString());
    }

    [Theory]
    [InlineData("X-Other", true, 400)]
    [InlineData("Via", false, 400)]
    [InlineData("Via", true, 200)]
    public async Task An_empty_text_with_a_ttl_and_a_length_is_stored_only_for_the_client_behind_a_proxy(
        string header, bool isShort, int status)
    {
        var path = server.CreateIsolatedRun() + "/data/empty?ttl_seconds=5000";
        (string, string)[] headers = [("Prefer", isShort ? "return=minimal" : "wait=5"), (header, "1.1 proxy")];

        Assert.Equal(status, (await server.SendAsync(HttpMethod.Put, path, new StringContent(""), headers)).Status);
    }

    [Theory]
    [InlineData(Form, "milk", false)]
    [InlineData(Form, "{}", false)]
    [InlineData(Form, """{"value": "milk", "colour": "white"}""", false)]
    [InlineData("text/plain", "{\"value\": \"milk\", \"ttl_seconds\": 5}", true)]
    [InlineData("text/plain", "{\"value\": \"milk\", \"colour\": \"white\"}", false)]
    [InlineData("text/plain", "{\"value", false)]
    [InlineData("text/plain", "{\"\\ud800\": 1}", false)]
    [InlineData("text/plain", "milk", false)]
    public async Task Json_sent_with_another_content_type_is_stored_verbatim(
        string type, string body, bool expectsWarning)
    {
        var path = server.CreateIsolatedRun() + "/data/mistaken";
        var put = await server.SendAsync(HttpMethod.Put, path, ServerFixture.CreateTextContent(body, type));

        Assert.Equal(body, (await server.GetAsync(path))["value"].GetString());
        Assert.Equal(expectsWarning, put.PropertyNames.Contains("message"));
        if (expectsWarning)
        {
            Assert.Contains("as application/json", put["message"].GetString(), StringComparison.Ordinal);
        }
    }

    private Task<BufferedResponse> PutWithExactTypeAsync(string path, string? type, string body) =>
        server.SendAsync(HttpMethod.Put, path, ServerFixture.CreateContentWithExactType(body, type));
}

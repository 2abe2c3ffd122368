using System.Text.Json;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests that a 409 or 412 response has no context that could supersede unread versions.</summary>
public sealed class RejectedWriteContextTests(SharedServer server)
{
    private const string ContextHeader = "X-Dynamo-Context";
    private const string DetailsHeader = "X-Dynamo-Details";
    private const string EmptyContext = "AQAA";

    [Theory]
    [InlineData("PUT", "If-Match", "\"stale\"")]
    [InlineData("PUT", "If-None-Match", "*")]
    [InlineData("PUT", "If-Unmodified-Since", "Fri, 01 Jan 1960 00:00:00 GMT")]
    [InlineData("DELETE", "If-Match", "\"stale\"")]
    [InlineData("GET", "If-Match", "\"stale\"")]
    public async Task A_412_has_no_context(string method, string header, string value)
    {
        var testCluster = await server.PostAsync("/api/v1/runs?preset=test", null);
        var testRoot = new Uri(testCluster["base_url"].GetString()!).AbsolutePath + "/api/v1";
        foreach (var root in new[] { "/api/v1", server.CreateIsolatedRun(), testRoot })
        {
            var path = $"{root}/data/{Guid.NewGuid():N}";
            await server.PutAsync(path + "?w=3", new { value = "winner" });

            var refused = await server.SendAsync(
                new(method), path, null, (header, value), (ContextHeader, EmptyContext), (DetailsHeader, "true"));

            Assert.DoesNotContain("context", refused.AssertProblem(412).PropertyNames);
            Assert.DoesNotContain(ContextHeader, refused.Headers);
            var details = JsonElement.Parse(refused.Headers.GetValueOrDefault(DetailsHeader, "{}"));
            Assert.DoesNotContain("context", details.GetPropertyNames());
        }
    }

    // Released clients take a 409 without the field for a paused run, and report an unknown outcome.
    [Fact]
    public async Task A_409_for_siblings_has_a_valid_context_that_supersedes_nothing()
    {
        var run = server.CreateIsolatedRun();
        var path = $"{run}/data/crowded?w=3";
        for (var number = 0; number < 100; number++)
        {
            await server.PutAsync(path, new { value = $"{number}", context = EmptyContext });
        }

        var refused = (await server.PutAsync(path, new { value = "late", context = EmptyContext })).AssertProblem(409);
        var context = refused["context"].GetString();
        using var line = ServerFixture.CreateTextContent(
            $$"""{"op":"put","key":"crowded","value":"late","context":"{{context}}"}""", "application/x-ndjson");
        var retried = await server.SendAsync(HttpMethod.Post, $"{run}/data:batch", line);

        Assert.Equal((EmptyContext, EmptyContext), (context, refused.Headers[ContextHeader]));
        Assert.Equal((409, EmptyContext), (retried["status"].GetInt32(), retried["context"].GetString()));
        Assert.Equal(100, (await server.GetAsync($"{run}/data/crowded"))["siblings"].GetArrayLength());
    }
}

// Sends random requests to verify that no input causes an internal server error.
using CsCheck;

namespace DynamoKv.Tests.Api;

public sealed class RequestFuzzTests(ListeningServer server) : IClassFixture<ListeningServer>, IDisposable
{
    private static readonly string[] Paths =
    [
        "/api/v1/data/{}", "/api/v1/data:batch", "/api/v1/keys", "/api/v1/keys/{}/replicas", "/api/v1/keys/{}/preference-list", "/api/v1/status", "/api/v1/events",
        "/api/v1/merkle-tree", "/api/v1/merkle-tree/compare/{}", "/api/v1/merkle-tree/sync", "/api/v1/vector-clock/compare/{}", "/api/v1/cluster/join",
        "/api/v1/cluster/plan", "/api/v1/hints", "/api/v1/hints/deliver", "/api/v1/export", "/api/v1/import", "/api/v1/runs/{}", "/api/v1/resources", "/gossip/{}",
        "/riak/{}", "/riak/{}/{}", "/buckets", "/buckets/{}/props", "/buckets/{}/keys", "/buckets/{}/keys/{}", "/buckets/{}/keys/{}/{}", "/types/{}/props",
        "/types/{}/buckets/{}/keys/{}", "/stats", "/ws", "/sign-in", "/sign-out", "/{}", "/{}/{}",
    ];

    private static readonly string[] QueryNames =
        ["r", "w", "pr", "dw", "timeout", "timeout_ms", "keys", "props", "buckets", "vtag", "returnbody", "limit", "cursor", "range", "depth", "via", "prefix", "raw"];

    private static readonly string[] HeaderNames =
    [
        "X-Riak-Vclock", "X-Riak-Meta-A", "X-Dynamo-Context", "If-Match", "If-None-Match", "If-Modified-Since", "If-Unmodified-Since", "Link", "Accept", "Authorization",
        "Content-Encoding", "Cookie", "Origin", "Upgrade", "Expect",
    ];

    private static readonly string[] ContentTypes =
        ["application/json", "application/x-ndjson", "text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=b", "a/b; c=\"", "", "é"];

    private static readonly Gen<string> ValueGenerator = Gen.OneOf(
        AnyOf("true", "stream", "quorum", "*", "0", "-1", "2", "99999999999999999999", "A", "main", "..", ".", "%00", "%2F", "%", "%ff", "+", "key", "k"),
        Gen.String[Gen.Char['!', '~'], 0, 12], Gen.String[Gen.Char['\u00a1', '\uffef'], 1, 3]);

    private static readonly Gen<string> JsonGenerator = Gen.Recursive<string>((depth, inner) => depth > 4
        ? AnyOf("1", "null", "\"\\ud800\"", "\"x\"", "1e999", "")
        : Gen.OneOf(
            AnyOf("true", "-0", "\"\"", "[", "}", "{\"value\":\"v\"}", "{\"props\":{}}", "{\"op\":\"get\",\"key\":\"k\"}\n"),
            inner.Array[0, 3].Select(items => "[" + string.Join(',', items) + "]"),
            Gen.Select(AnyOf("value", "key", "props", "op", "context", "action", "node_id", "address", "r", "siblings", "seed", "ttl_seconds"), inner)
                .Array[0, 3].Select(pairs => "{" + string.Join(',', pairs.Select(pair => $"\"{pair.Item1}\":{pair.Item2}")) + "}")));

    private static readonly Gen<string> TargetGenerator = Gen.Select(
        AnyOf(Paths), ValueGenerator.Array[3], Gen.Select(AnyOf(QueryNames), ValueGenerator).Array[0, 2],
        (path, values, query) => FillPathTemplate(path, values) + (query.Length == 0 ? "" : "?" + string.Join('&', query.Select(pair => $"{pair.Item1}={pair.Item2}"))));

    private static readonly Gen<string> HeadersGenerator = Gen.Select(
        AnyOf(ContentTypes), Gen.Select(AnyOf(HeaderNames), ValueGenerator).Array[0, 3],
        (type, headers) => string.Concat(headers.DistinctBy(header => header.Item1).Select(header => $"{header.Item1}: {header.Item2}\r\n")) + $"Content-Type: {type}");

    private readonly RawHttpClient _http = new(server.ClientOptions.BaseAddress);

    [Slow]
    [Fact]
    public void Random_requests_never_return_500() =>
        Gen.Select(AnyOf("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS", "PATCH"), TargetGenerator, HeadersGenerator, JsonGenerator).ForAll(
            (method, target, headers, body) => Assert.NotEqual(500, _http.SendArbitraryRequestAsync(method, target, headers, body).GetAwaiter().GetResult()),
            iter: 400);

    public void Dispose() => _http.Dispose();

    private static Gen<string> AnyOf(params string[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);

    private static string FillPathTemplate(string path, string[] values)
    {
        var target = new StringBuilder();
        var next = 0;
        foreach (var part in path.Split("{}"))
        {
            target.Append(part).Append(next < path.Split("{}").Length - 1 ? values[next++] : "");
        }

        return target.Replace(" ", "%20").ToString();
    }
}

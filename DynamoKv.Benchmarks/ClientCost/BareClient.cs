// The reference of the client benchmark: an HttpClient that sends requests and does nothing else.
using System.Net.Http.Headers;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>The body of a successful response, and the headers that a later write needs.</summary>
internal readonly record struct BareReply(byte[] Body, string? Context, string? ETag);

/// <summary>Sends each request to the next node, without retries, and reads the response without parsing it.</summary>
internal sealed class BareClient : IDisposable
{
    private readonly HttpClient _http;
    private readonly string[] _nodes;
    private uint _turn;

    public BareClient(RealCluster cluster, ClusterCredentials? credentials)
    {
        _nodes = [.. cluster.Nodes.Select(node => node.ClientAddress.GetLeftPart(UriPartial.Authority))];
        _http = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            SslOptions = { CertificateChainPolicy = credentials?.CreateChainPolicy() },
        });
        _http.DefaultRequestHeaders.Authorization = credentials is null ? null : new("Bearer", credentials.Token);
    }

    /// <param name="query">Further parameters, each starting with an ampersand.</param>
    public Task<BareReply> GetAsync(string key, string query = "") =>
        SendAsync(HttpMethod.Get, $"/api/v1/data/{key}?raw=true{query}", content: null);

    /// <param name="query">The query string, with its question mark.</param>
    public Task<BareReply> PutAsync(
        string key, ReadOnlyMemory<byte> value, string? context = null, string? ifMatch = null, string query = "") =>
        SendAsync(
            HttpMethod.Put, $"/api/v1/data/{key}{query}", CreateContent(value, "application/octet-stream"),
            ("Prefer", "return=minimal"), (DataEndpoints.ContextHeader, context), ("If-Match", ifMatch));

    /// <summary>Writes to a bucket without a type, for which the server does not read the key first.</summary>
    public Task<BareReply> PutRiakAsync(string key, BinaryData value) =>
        SendAsync(HttpMethod.Put, $"/buckets/benchmark/keys/{key}", CreateContent(value, value.MediaType!));

    public Task<BareReply> BatchAsync(byte[] lines) =>
        SendAsync(HttpMethod.Post, "/api/v1/data:batch", CreateContent(lines, "application/x-ndjson"));

    public Task<BareReply> ListAsync(string prefix, int limit) =>
        SendAsync(HttpMethod.Get, $"/api/v1/keys?limit={limit}&prefix={prefix}", content: null);

    public void Dispose() => _http.Dispose();

    private static ReadOnlyMemoryContent CreateContent(ReadOnlyMemory<byte> bytes, string mediaType)
    {
        var content = new ReadOnlyMemoryContent(bytes);
        content.Headers.TryAddWithoutValidation("Content-Type", mediaType);
        return content;
    }

    private static string? FindHeader(HttpHeaders headers, string name) =>
        headers.NonValidated.TryGetValues(name, out var values) ? values.ToString() : null;

    private async Task<BareReply> SendAsync(
        HttpMethod method, string target, HttpContent? content, params (string Name, string? Value)[] headers)
    {
        var node = _nodes[Interlocked.Increment(ref _turn) % _nodes.Length];
        using var request = new HttpRequestMessage(method, node + target) { Content = content };
        foreach (var (name, value) in headers)
        {
            if (value is not null)
            {
                request.Headers.TryAddWithoutValidation(name, value);
            }
        }

        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var body = await response.Content.ReadAsByteArrayAsync();
        return response.IsSuccessStatusCode
            ? new(body, FindHeader(response.Headers, DataEndpoints.ContextHeader), FindHeader(response.Headers, "ETag"))
            : throw new HttpRequestException($"{method} {target} returned status {(int)response.StatusCode}.");
    }
}

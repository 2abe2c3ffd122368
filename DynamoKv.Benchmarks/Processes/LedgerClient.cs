using System.Net.Sockets;
using System.Text.Json.Nodes;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// Sends data requests to real nodes, and records the outcome of each write in a ledger. A query parameter of these
/// methods is empty or starts with a question mark.
/// </summary>
public sealed class LedgerClient : IDisposable
{
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(30) };

    public KeyLedger Ledger { get; } = new();

    public async Task<LedgerReply> PutAsync(
        RealNode node, string key, string value, string query = "", string? context = null)
    {
        var reply = await SendAsync(
            node, HttpMethod.Put, BuildPath(key, query), JsonContent.Create(new { value, context }));
        Record(key, value, reply);
        return reply;
    }

    public async Task<LedgerReply> DeleteAsync(RealNode node, string key, string query = "", string? context = null)
    {
        // HttpClient can repeat a DELETE that has no body.
        var reply = await SendAsync(
            node, HttpMethod.Delete, BuildPath(key, query), JsonContent.Create(new { }), context);
        Record(key, value: null, reply);
        return reply;
    }

    public Task<LedgerReply> GetAsync(RealNode node, string key, string query = "") =>
        SendAsync(node, HttpMethod.Get, BuildPath(key, query));

    /// <summary>Lists all keys that have a prefix, or returns null if a page fails.</summary>
    public async Task<IReadOnlyList<string>?> ListAsync(RealNode node, string prefix)
    {
        var (keys, firstPage) = (new List<string>(), $"/api/v1/keys?prefix={Uri.EscapeDataString(prefix)}");
        var path = firstPage;
        while (await SendAsync(node, HttpMethod.Get, path) is { Status: 200, Body: { } page })
        {
            keys.AddRange(page["keys"]!.AsArray().Select(key => (string)key!));
            if ((string?)page["next_cursor"] is not { } cursor)
            {
                return keys;
            }

            path = $"{firstPage}&cursor={Uri.EscapeDataString(cursor)}";
        }

        return null;
    }

    /// <summary>Sends a request without recording it in the ledger.</summary>
    public async Task<LedgerReply> SendAsync(
        RealNode node, HttpMethod method, string path, HttpContent? content = null, string? context = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(node.ClientAddress, path)) { Content = content };
        if (context is not null)
        {
            request.Headers.Add("X-Dynamo-Context", context);
        }

        try
        {
            using var response = await _http.SendAsync(request);
            var body = await response.Content.ReadAsByteArrayAsync();
            return new LedgerReply((int)response.StatusCode, body.Length == 0 ? null : JsonNode.Parse(body));
        }
        catch (Exception error) when (error is HttpRequestException or SocketException or TaskCanceledException)
        {
            return new LedgerReply(0, new JsonObject { ["error"] = Describe(error) });
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private void Record(string key, string? value, LedgerReply reply)
    {
        if (reply.Status == 200)
        {
            Ledger.RecordAcknowledged(key, value);
        }
        else if (reply is { Status: 0 or >= 500, IsRefused: false })
        {
            Ledger.RecordUnknown(key, value);
        }
    }

    // The outer exception of HttpClient often says only that the request failed.
    private static string Describe(Exception error) => $"{error.GetType().Name}: {error.Message}"
        + (error.InnerException is { } inner ? $" {Describe(inner)}" : "");

    private static string BuildPath(string key, string query) => $"/api/v1/data/{Uri.EscapeDataString(key)}{query}";
}

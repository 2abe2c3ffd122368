using System.Net.Http.Headers;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>An HTTP request recorded from DynamoKvClient, so that the baseline sends exactly the same one.</summary>
internal sealed class ReplayableRequest(HttpRequestMessage original, byte[]? body)
{
    private readonly HttpMethod _method = original.Method;
    private readonly string _address = original.RequestUri!.OriginalString;
    private readonly (string Name, string Value)[] _headers = Copy(original.Headers);
    private readonly (string Name, string Value)[] _contentHeaders = Copy(original.Content?.Headers);

    /// <summary>Runs an operation once, and returns the last request that it sent.</summary>
    public static async Task<ReplayableRequest> RecordAsync(Uri node, Func<DynamoKvClient, Task> operation)
    {
        using var recorder = new Recorder();
        using var http = new HttpClient(recorder);
        using var client = new DynamoKvClient(new DynamoKvClientOptions { Nodes = { node } }, http);
        await operation(client);
        return recorder.Last!;
    }

    /// <summary>Sends the request and reads the whole response body, without parsing it.</summary>
    public async Task SendAsync(HttpClient http)
    {
        using var request = new HttpRequestMessage(_method, _address);
        AddHeaders(request.Headers, _headers);
        if (body is not null)
        {
            request.Content = new ByteArrayContent(body);
            AddHeaders(request.Content.Headers, _contentHeaders);
        }

        using var response = await http.SendAsync(request);
        await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
    }

    private static (string Name, string Value)[] Copy(HttpHeaders? headers) =>
        headers is null ? [] : [.. headers.NonValidated.Select(header => (header.Key, header.Value.ToString()))];

    private static void AddHeaders(HttpHeaders target, (string Name, string Value)[] headers)
    {
        foreach (var (name, value) in headers)
        {
            target.TryAddWithoutValidation(name, value);
        }
    }

    private sealed class Recorder() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
    {
        public ReplayableRequest? Last { get; private set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var bytes = request.Content is null ? null : await request.Content.ReadAsByteArrayAsync(cancellationToken);
            Last = new ReplayableRequest(request, bytes);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}

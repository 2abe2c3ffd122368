using System.Runtime.CompilerServices;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Routing;

namespace DynamoKv.Client.Transport;

/// <summary>Sends requests to the HTTP API. The caller limits the time of each attempt by canceling it.</summary>
internal sealed class HttpNodeTransport(HttpClient http, DynamoKvClientOptions options) : INodeTransport
{
    private readonly string? _authorization = string.IsNullOrEmpty(options.Token) ? null : $"Bearer {options.Token}";
    private readonly TimeProvider _time = options.TimeProvider;
    private readonly ConditionalWeakTable<Uri, string> _apiRoots = [];

    public Action<Uri, RoutingOffer?>? OnResponse { get; set; }

    public Task<ReplicaMap?> FetchTableAsync(Uri node, CancellationToken cancellationToken) =>
        SendAsync(node, NodeRequests.CreateTableFetch, RoutingResponses.ToMap, progress: null, cancellationToken);

    public Task<bool> ProbeAsync(Uri node, CancellationToken cancellationToken) =>
        NodeProbe.SendAsync(this, node, cancellationToken);

    public Task<GetResult> GetAsync(Uri node, string key, GetOptions? options, CancellationToken cancellationToken) =>
        GetAsync(node, key, options, progress: null, cancellationToken);

    public Task<GetResult> GetAsync(
        Uri node, string key, GetOptions? options, ReadProgress? progress, CancellationToken cancellationToken) =>
        SendAsync(
            node,
            root => NodeRequests.CreateGet(root, key, options),
            exchange => NodeResults.ToRead(ReportOffer(exchange), key),
            progress,
            cancellationToken);

    public Task<WriteResponse> WriteAsync(
        Uri node, KeyContext context, BinaryData? value, WriteOptions? options, CancellationToken cancellationToken) =>
        SendAsync(
            node,
            root => NodeRequests.CreateWrite(root, context, value, options),
            exchange => NodeResults.ToWrite(ReportOffer(exchange), context.Key, isDelete: value is null),
            progress: null,
            cancellationToken);

    public Task<ListedKeys> ListKeysAsync(
        Uri node, string? prefix, string? cursor, CancellationToken cancellationToken) => SendAsync(
            node,
            root => NodeRequests.CreateListing(root, prefix, cursor),
            NodeResults.ToListing,
            progress: null,
            cancellationToken);

    public Task<IReadOnlyList<BatchResult>> BatchAsync(
        Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken) => SendAsync(
            node,
            root => NodeRequests.CreateBatch(root, operations),
            exchange => NodeResults.ToBatch(exchange, operations),
            progress: null,
            cancellationToken);

    // A server error without an offer can come from a proxy, or from a node that is starting or stopping.
    private HttpExchange ReportOffer(HttpExchange exchange)
    {
        var offer = RoutingResponses.FindOffer(exchange);
        if (offer is not null || exchange.Status < 500)
        {
            OnResponse?.Invoke(exchange.Node, offer);
        }

        return exchange;
    }

    private async Task<T> SendAsync<T>(
        Uri node,
        Func<string, HttpRequestMessage> createRequest,
        Func<HttpExchange, T> toResult,
        ReadProgress? progress,
        CancellationToken cancellationToken)
    {
        using var request = createRequest(_apiRoots.GetValue(node, NodeRequests.GetApiRoot));
        NodeRequests.AddHeader(request, "Authorization", _authorization, "access token");
        using var exchange = new HttpExchange(node, _time) { Progress = progress };
        await exchange.RunAsync(http, request, cancellationToken).ConfigureAwait(false);
        return toResult(exchange);
    }
}

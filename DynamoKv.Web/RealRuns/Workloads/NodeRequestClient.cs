using System.Diagnostics.CodeAnalysis;
using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// Makes single attempts through <see cref="DynamoKvClient"/>. The library's timeouts, retries and failover are off,
/// because the scenario's clients time each attempt, and pass its error to the library's rules themselves.
/// </summary>
internal sealed class NodeRequestClient(Func<NodeId, Uri> addressOf) : IDisposable
{
    private const int MaxHeaderKilobytes = 4 * 1024;

    private readonly HttpClient _http = CreateHttpClient();
    private readonly Dictionary<NodeId, DynamoKvClient> _clients = [];

    /// <summary>Sends a request to the node that its operation ID names. Call it from one thread at a time.</summary>
    public async Task<SendResult> SendAsync(ClientRequest request, CancellationToken cancellationToken)
    {
        var client = GetClient(request.Operation.Entry);
        try
        {
            if (request is ClientRequest.Get)
            {
                var read = await client.GetAsync(request.Key.Text, ToGetOptions(request.Options), cancellationToken);
                return ToResult(read.Details, read.Siblings, failure: null);
            }

            var write = await WriteAsync(client, request, cancellationToken);
            return write.Cause switch
            {
                null => ToResult(write.Details, [], failure: null),
                { Details: null } => SendResult.ConnectionBroken,
                var cause => ToResult(cause.Details, [], new AttemptFailure(cause, IsUnknown: true)),
            };
        }
        catch (DynamoKvException error)
        {
            // A write throws only if it was certainly not applied.
            var failure = new AttemptFailure(error);
            var notAccepted = SendResult.NotAccepted with { Failure = failure };
            return error switch
            {
                { Details: not null } => ToResult(error.Details, [], failure),
                { Error: DynamoKvError.InvalidRequest } => notAccepted with
                {
                    Response = new(ClientOutcome.NotDone) { IsRejection = true, Error = error.Message },
                },
                { Error: DynamoKvError.Unreachable or DynamoKvError.Unavailable } => notAccepted,
                _ when RetryableErrors.AllowsFailover(error) && request is not ClientRequest.Get => notAccepted,
                _ => SendResult.ConnectionBroken,
            };
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return SendResult.ConnectionBroken;
        }
    }

    public void Dispose()
    {
        foreach (var client in _clients.Values)
        {
            client.Dispose();
        }

        _http.Dispose();
    }

    [SuppressMessage("Usage", "CA2262", Justification = "The details header lists every sibling of a key.")]
    private static HttpClient CreateHttpClient()
    {
        var handler = HttpHandlerFactory.Create(new() { ConnectTimeout = Timeout.InfiniteTimeSpan });
        handler.UseProxy = false;
        handler.MaxResponseHeadersLength = MaxHeaderKilobytes;
        var http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        http.DefaultRequestHeaders.Add(OperationDetails.Header, "true");
        return http;
    }

    private DynamoKvClient GetClient(NodeId node)
    {
        if (!_clients.TryGetValue(node, out var client))
        {
            var options = new DynamoKvClientOptions
            {
                Nodes = { addressOf(node) },
                AttemptTimeout = Timeout.InfiniteTimeSpan,
                Retry = { MaxAttempts = 1 },
            };
            _clients[node] = client = new DynamoKvClient(options, _http);
        }

        return client;
    }

    private static GetOptions ToGetOptions(RequestOptions options) => new()
    {
        ReadQuorum = options.Read,
        PrimaryReadQuorum = options.PrimariesRead,
        QuorumTimeout = options.Timeout,
        SloppyQuorum = options.IsSloppy,
    };

    private static Task<WriteResponse> WriteAsync(
        DynamoKvClient client, ClientRequest request, CancellationToken cancellationToken)
    {
        var put = request as ClientRequest.Put;
        var context = (put is null ? ((ClientRequest.Delete)request).Context : put.Context) is { } known
            ? KeyContext.FromToken(request.Key.Text, known.Encode())
            : KeyContext.Blind(request.Key.Text);
        var options = new WriteOptions
        {
            WriteQuorum = request.Options.Write,
            PrimaryWriteQuorum = request.Options.PrimariesWrite,
            QuorumTimeout = request.Options.Timeout,
            SloppyQuorum = request.Options.IsSloppy,
            TimeToLive = put?.Content.TimeToLive,
            IfAbsent = put is { OnlyIfAbsent: true },
        };
        return put is { Content: var content }
            ? client.PutAsync(context, new BinaryData(content.Value, content.ContentType), options, cancellationToken)
            : client.DeleteAsync(context, options, cancellationToken);
    }

    private static SendResult ToResult(string? header, IReadOnlyList<StoredSibling> values, AttemptFailure? failure)
    {
        var details = OperationDetails.Parse(header ?? throw Malformed("no details"));
        var outcome = details.Result switch
        {
            OperationDetails.Ok or OperationDetails.NothingToDelete => ClientOutcome.Done,
            OperationDetails.Unknown => ClientOutcome.Unknown,
            _ => ClientOutcome.NotDone,
        };
        ObservedVersion[] versions =
        [
            .. (details.Values ?? []).Zip(
                values, (dot, sibling) => new ObservedVersion(ParseDot(dot), sibling.Value.ToMemory(), false)),
            .. (details.Tombstones ?? []).Select(dot => new ObservedVersion(ParseDot(dot), default, true)),
        ];
        var response = new ObservedResponse(outcome)
        {
            Operation = ParseOperation(details.Operation),
            Coordinator = new NodeId(details.Coordinator),
            Context = details.Context is null ? null : ParseContext(details.Context),
            Written = details.Written is null ? null : ParseDot(details.Written),
            Versions = [.. versions.OrderBy(version => version.Dot)],
            IsNothingToDelete = details.Result == OperationDetails.NothingToDelete,
            IsRejection = details.Result == OperationDetails.Rejected,
            Error = failure?.Error.Message,
        };
        return new SendResult(response) { Failure = failure };
    }

    private static OperationId ParseOperation(string text) => text.Split('#') is [var node, var number]
        ? new OperationId(new NodeId(node), long.Parse(number, CultureInfo.InvariantCulture))
        : throw Malformed("an invalid operation ID");

    private static Dot ParseDot(string text) =>
        Dot.TryParse(text, out var dot) ? dot : throw Malformed("an invalid dot");

    private static CausalContext ParseContext(string text) =>
        CausalContext.TryDecode(text, out var context, out _) ? context : throw Malformed("an invalid context");

    private static RealRunException Malformed(string what) => new(
        $"A node sent a response with {what}, so the history cannot be recorded. Check that the program was not "
        + "replaced during the run.");
}

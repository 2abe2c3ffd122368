using DynamoKv.Client;
using DynamoKv.Client.Routing;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Testing.Transport;

/// <summary>Takes the place of HTTP and of the server's endpoints between a client and the simulated nodes.</summary>
/// <remarks>Every await resumes on the simulation's synchronization context.</remarks>
internal sealed class SimulatedNodeTransport(string client, IRequestChannel channel) : INodeTransport
{
    public Action<Uri, RoutingOffer?>? OnResponse { get; set; }

    // A simulated fetch always ends after one round trip, so it has no wait to cancel.
    public async Task<ReplicaMap?> FetchTableAsync(Uri node, CancellationToken cancellationToken) =>
        SimulatedAddresses.Find(node, channel.Nodes) is { } id
        && await channel.FetchPlacementAsync(client, id) is { } placement
            ? SimulatedRouting.ToMap(placement)
            : null;

    public async Task<bool> ProbeAsync(Uri node, CancellationToken cancellationToken) =>
        SimulatedAddresses.Find(node, channel.Nodes) is { } id && await channel.ProbeAsync(client, id);

    public async Task<GetResult> GetAsync(
        Uri node, string key, GetOptions? options, CancellationToken cancellationToken)
    {
        _ = NodeRequests.EscapeKey(key);
        var request = new OperationParser(node, channel.Options).ParseGet(key, options);
        var reply = await SendAsync(node, request, conditions: null, cancellationToken);
        ReportOffer(node, reply);
        var result = ToResult(node, new BatchOperation.Get(key), reply);
        return result.Read ?? throw result.Error!;
    }

    public async Task<WriteResponse> WriteAsync(
        Uri node, KeyContext context, BinaryData? value, WriteOptions? options, CancellationToken cancellationToken)
    {
        _ = NodeRequests.EscapeKey(context.Key);
        var contentType = AsHeader(ValueMediaTypes.ToStored(value?.MediaType), "media type")!;
        var token = AsHeader(context.Token, "context");
        _ = AsHeader(options?.IfMatch, "ETag");
        var parser = new OperationParser(node, channel.Options);
        var request = parser.ParseWrite(context.Key, token, value, contentType, options);
        var conditions = parser.ParseConditions(options);
        var mayOnlyCreate = request is ClientRequest.Put put
            && PutEnvelope.MayOnlyCreate(parser.ParseEnvelope(put), put) && conditions is null;
        var reply = await SendAsync(
            node, request, mayOnlyCreate ? WriteConditions.OnlyIfAbsent : conditions, cancellationToken);
        ReportOffer(node, reply);
        var result = ToResult(
            node, value is null ? new BatchOperation.Delete(context) : new BatchOperation.Put(context, value), reply);
        return mayOnlyCreate && result.Write?.Outcome == WriteOutcome.ConditionFailed
            ? throw parser.RejectEnvelope()
            : result.Write ?? throw result.Error!;
    }

    public async Task<ListedKeys> ListKeysAsync(
        Uri node, string? prefix, string? cursor, CancellationToken cancellationToken)
    {
        Key? after = cursor is null ? null : Key.Of(cursor);
        var reply = SimulatedAddresses.Find(node, channel.Nodes) is { } id
            ? await channel.ScanAsync(client, id, prefix ?? "", after, cancellationToken)
            : new ChannelReply.ConnectionRefused();
        if (reply is not ChannelReply.Scanned scan)
        {
            throw ToError(node, reply);
        }

        return scan.RespondingCount >= scan.NeededCount
            ? scan.Page
            : throw NodeResults.CreateIncompleteListingError(node, 503, scan.RespondingCount, scan.NeededCount, null);
    }

    public async Task<IReadOnlyList<BatchResult>> BatchAsync(
        Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken)
    {
        var lines = await RunBatchAsync(node, operations, cancellationToken);
        if (lines.Any(line => line.Reply is not null)
            && lines.All(line => line.Reply is null or ChannelReply.ConnectionRefused))
        {
            throw SimulatedResponses.Unreachable(node);
        }

        // The results arrive in order over one connection, so every result after a lost one is lost too.
        var results = lines.Select(line => line.Result).TakeWhile(result => result is not null).ToList();
        var lost = SimulatedResponses.ConnectionLost(node);
        return results.Count == 0 && operations.All(operation => operation is BatchOperation.Get)
            ? throw lost
            : [.. operations.Select((operation, index) =>
                results.ElementAtOrDefault(index) ?? NodeResults.Fail(operation, lost, isCertain: false))];
    }

    // A server removes the spaces around a header's value.
    private static string? AsHeader(string? text, string subject) =>
        text is null ? null : NodeRequests.RequireHeaderText(text, subject).Trim();

    private static BatchResult ToResult(Uri node, BatchOperation operation, ChannelReply reply) =>
        reply is ChannelReply.Responded responded
            ? SimulatedResponses.ToResult(node, operation, responded.Response, isInBatch: false)
            : NodeResults.Fail(operation, ToError(node, reply), isCertain: reply is ChannelReply.ConnectionRefused);

    private static DynamoKvException ToError(Uri node, ChannelReply reply) => reply is ChannelReply.ConnectionRefused
        ? SimulatedResponses.Unreachable(node)
        : SimulatedResponses.ConnectionLost(node);

    private static (ClientRequest, WriteConditions?) ParseLine(OperationParser parser, BatchOperation operation) =>
        operation switch
        {
            BatchOperation.Put put => (
                parser.ParseWrite(
                    put.Key, put.Context.Token, put.Value, put.Value.MediaType ?? ValueMediaTypes.Bytes, put.Options),
                parser.ParseConditions(put.Options)),
            BatchOperation.Delete delete => (
                parser.ParseWrite(delete.Key, delete.Context.Token, value: null, contentType: "", delete.Options),
                parser.ParseConditions(delete.Options)),
            _ => (parser.ParseGet(operation.Key, options: null), null),
        };

    private void ReportOffer(Uri node, ChannelReply reply)
    {
        if (reply is ChannelReply.Responded && SimulatedAddresses.Find(node, channel.Nodes) is { } id
            && channel.FindPlacement(id) is { } placement)
        {
            OnResponse?.Invoke(node, SimulatedRouting.FindOffer(id, placement));
        }
    }

    /// <summary>Runs the operations concurrently, except that operations on the same key run in order.</summary>
    private async Task<LineOutcome[]> RunBatchAsync(
        Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken)
    {
        var parser = new OperationParser(node, channel.Options);
        var lines = new LineOutcome[operations.Count];
        await Task.WhenAll(operations.Index().GroupBy(line => line.Item.Key).Select(async linesOfKey =>
        {
            foreach (var (index, operation) in linesOfKey)
            {
                lines[index] = await RunLineAsync(node, parser, operation, cancellationToken);
                if (lines[index].Result is null)
                {
                    // The operation may still be running, and the next one must not overtake it.
                    break;
                }
            }
        }));
        return lines;
    }

    private async Task<LineOutcome> RunLineAsync(
        Uri node, OperationParser parser, BatchOperation operation, CancellationToken cancellationToken)
    {
        try
        {
            var (request, conditions) = ParseLine(parser, operation);
            var reply = await SendAsync(node, request, conditions, cancellationToken);
            return new LineOutcome(reply, reply is ChannelReply.Responded responded
                ? SimulatedResponses.ToResult(node, operation, responded.Response, isInBatch: true)
                : null);
        }
        catch (DynamoKvException invalid)
        {
            return new LineOutcome(Reply: null, new BatchResult { Error = invalid });
        }
    }

    private async Task<ChannelReply> SendAsync(
        Uri node, ClientRequest request, WriteConditions? conditions, CancellationToken cancellationToken)
    {
        if (SimulatedAddresses.Find(node, channel.Nodes) is not { } id)
        {
            return new ChannelReply.ConnectionRefused();
        }

        if (conditions is null)
        {
            return await channel.SendAsync(client, id, request, isConditionCheck: false, cancellationToken);
        }

        var steps = new ConditionalWriteSteps(request, conditions);
        for (var isConnected = false; steps.Next is { } next; isConnected = true)
        {
            var reply = await channel.SendAsync(client, id, next, next is ClientRequest.Get, cancellationToken);
            if (reply is not ChannelReply.Responded responded)
            {
                // Both steps belong to one HTTP request, so a failure between them breaks an open connection.
                return isConnected ? new ChannelReply.ConnectionBroken() : reply;
            }

            steps.Receive(responded.Response);
            if (next is ClientRequest.Get && steps.Next is null && channel.EndAtCheck(client, id, steps))
            {
                return new ChannelReply.ConnectionBroken();
            }
        }

        return new ChannelReply.Responded(steps.Response!);
    }

    /// <summary>The reply is null if the operation was not sent, and the result is null if none arrived.</summary>
    private readonly record struct LineOutcome(ChannelReply? Reply, BatchResult? Result);
}

using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Routing;
using DynamoKv.Client.Transport;

namespace DynamoKv.Tests.Client.Retries;

/// <summary>A transport that records each attempt and responds from a script when a timer fires.</summary>
internal sealed class ScriptedNodeTransport(TimeProvider time) : INodeTransport
{
    public Queue<FakeReply> Script { get; } = [];

    /// <summary>Chooses the reply for a host once the script is used up.</summary>
    public Func<string, FakeReply> Fallback { get; set; } = _ => FakeReply.Success;

    public List<Attempt> Attempts { get; } = [];

    public string[] Siblings { get; set; } = [];

    public Func<string?, ListedKeys> Pages { get; set; } = _ => new ListedKeys([], null);

    /// <summary>The keys whose batch operations fail individually.</summary>
    public HashSet<string> FailingKeys { get; } = [];

    /// <summary>The host of each attempt, one letter each.</summary>
    public string Hosts => string.Concat(Attempts.Select(attempt => attempt.Host));

    /// <summary>Chooses the offer in a host's successful response to a get or write.</summary>
    public Func<string, RoutingOffer?> Offers { get; set; } = _ => null;

    /// <summary>The result of a fetch, or null if it fails.</summary>
    public ReplicaMap? Map { get; set; }

    public bool FetchHangs { get; set; }

    public List<(string Host, CancellationToken Token)> Fetches { get; } = [];

    /// <summary>Chooses a host's reply to a probe. By default, <see cref="Fallback"/> does.</summary>
    public Func<string, FakeReply>? ProbeReplies { get; set; }

    public List<(string Host, CancellationToken Token)> Probes { get; } = [];

    public Action<Uri, RoutingOffer?>? OnResponse { get; set; }

    public Task<ReplicaMap?> FetchTableAsync(Uri node, CancellationToken cancellationToken)
    {
        Fetches.Add((node.Host, cancellationToken));
        var response = new TaskCompletionSource<ReplicaMap?>();
        cancellationToken.Register(() => response.TrySetCanceled(cancellationToken));
        if (!FetchHangs)
        {
            time.CreateTimer(_ => response.TrySetResult(Map), null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }

        return response.Task;
    }

    public Task<bool> ProbeAsync(Uri node, CancellationToken cancellationToken)
    {
        Probes.Add((node.Host, cancellationToken));
        var reply = (ProbeReplies ?? Fallback)(node.Host);
        var response = new TaskCompletionSource<bool>();
        cancellationToken.Register(() => response.TrySetCanceled(cancellationToken));
        if (!reply.Hangs)
        {
            time.CreateTimer(
                _ => response.TrySetResult(reply.Error is null), null, reply.Delay, Timeout.InfiniteTimeSpan);
        }

        return response.Task;
    }

    public Task<GetResult> GetAsync(Uri node, string key, GetOptions? options, CancellationToken cancellationToken) =>
        RespondAsync(node, options, _ => WithOffer(node, Read(key)), cancellationToken);

    public Task<GetResult> GetAsync(
        Uri node, string key, GetOptions? options, ReadProgress progress, CancellationToken cancellationToken)
    {
        var get = GetAsync(node, key, options, cancellationToken);
        progress.HasResponseStarted = Attempts[^1].Reply.StartsAtOnce;
        return get;
    }

    public Task<WriteResponse> WriteAsync(
        Uri node, KeyContext context, BinaryData? value, WriteOptions? options, CancellationToken cancellationToken) =>
        RespondAsync(
            node, new SentWrite(context, value, options), reply => WithOffer(node, Write(reply)), cancellationToken);

    public Task<ListedKeys> ListKeysAsync(
        Uri node, string? prefix, string? cursor, CancellationToken cancellationToken) =>
        RespondAsync(node, (prefix, cursor), _ => Pages(cursor), cancellationToken);

    public Task<IReadOnlyList<BatchResult>> BatchAsync(
        Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken) =>
        RespondAsync<IReadOnlyList<BatchResult>>(
            node, operations, reply => [.. operations.Select(operation => Run(operation, reply))], cancellationToken);

    private static WriteResponse Write(FakeReply reply) => new(reply.Outcome)
    {
        Cause = reply.Outcome == WriteOutcome.Unknown
            ? new DynamoKvException(DynamoKvError.ConnectionLost, "lost") { RetryAfter = reply.RetryAfter }
            : null,
    };

    private T WithOffer<T>(Uri node, T result)
    {
        OnResponse?.Invoke(node, Offers(node.Host));
        return result;
    }

    private GetResult Read(string key) => new(
        KeyContext.FromToken(key, $"read-{Attempts.Count}"),
        [.. Siblings.Select(text => new StoredSibling(BinaryData.FromString(text)))]);

    private BatchResult Run(BatchOperation operation, FakeReply reply) => operation switch
    {
        _ when FailingKeys.Contains(operation.Key) => new() { Error = new(DynamoKvError.Unavailable, "no quorum") },
        BatchOperation.Get => new() { Read = Read(operation.Key) },
        _ => new() { Write = Write(reply) },
    };

    // This method has no await, so only the client's own awaits can return to the synchronization context.
    private Task<T> RespondAsync<T>(Uri node, object? request, Func<FakeReply, T> respond, CancellationToken token)
    {
        var reply = Script.TryDequeue(out var next) ? next : Fallback(node.Host);
        Attempts.Add(new Attempt(node.Host, request, reply, time.GetElapsedTime(0), SynchronizationContext.Current));
        var response = new TaskCompletionSource<T>();
        token.Register(() => response.TrySetCanceled(token));
        if (!reply.Hangs)
        {
            var failure = reply.Error is { } error
                ? new DynamoKvException(error, $"{error}")
                {
                    Status = reply.Status,
                    RetryAfter = reply.RetryAfter,
                    IsIncompleteListing = reply.IsIncompleteListing,
                    IsQuorumFailure = reply.IsQuorumFailure,
                }
                : null;
            time.CreateTimer(
                state => _ = failure is null
                    ? response.TrySetResult(respond(reply))
                    : response.TrySetException(failure),
                null,
                reply.Delay,
                Timeout.InfiniteTimeSpan);
        }

        return response.Task;
    }

    internal sealed record Attempt(
        string Host, object? Request, FakeReply Reply, TimeSpan At, SynchronizationContext? Context);

    internal sealed record SentWrite(KeyContext Context, BinaryData? Value, WriteOptions? Options);
}

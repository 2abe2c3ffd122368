using System.Runtime.CompilerServices;
using System.Text.Json;
using DynamoKv.Client.Mergeable.Caching;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Transport;

namespace DynamoKv.Client;

/// <summary>A DynamoKv client that fails over between nodes and retries the requests that are safe to retry.</summary>
/// <remarks>
/// Create one client per cluster and share it, because it holds the connections, the health of the nodes, the
/// routing table, the retry budget and the actors of mergeable types. It reports traces to the activity source
/// <c>DynamoKv.Client</c>, without keys, values or tokens.
/// </remarks>
public sealed class DynamoKvClient : IDynamoKvClient, IDisposable, IAsyncDisposable
{
    private static readonly TimeSpan MaxDisposalTime = TimeSpan.FromSeconds(5);

    private readonly INodeTransport _transport;
    private readonly RetryRunner _runner;
    private readonly HttpClient? _ownedHttpClient;
    private readonly bool _isSimulated;
    private volatile bool _isDisposed;

    /// <summary>Creates a client with the default options.</summary>
    /// <param name="nodes">The address of every node, or of a load balancer.</param>
    /// <exception cref="ArgumentException">An address is invalid, or there is none.</exception>
    public DynamoKvClient(params Uri[] nodes)
        : this(CreateOptions(nodes))
    {
    }

    /// <summary>Creates a client that manages its own connections.</summary>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    public DynamoKvClient(DynamoKvClientOptions options)
    {
        var settings = ClientSettingsValidator.ValidateAndCopy(options);
        _ownedHttpClient = new HttpClient(HttpHandlerFactory.Create(settings)) { Timeout = Timeout.InfiniteTimeSpan };
        _transport = new HttpNodeTransport(_ownedHttpClient, settings);
        _runner = new RetryRunner(settings, _transport, SystemRandom);
        Cache = new MergeableCache(options.MaxCacheBytes, options.TimeProvider);
        FinalFlush = new FinalFlush(Cache);
        SerializerOptions = options.SerializerOptions;
    }

    /// <summary>Creates a client that sends its requests through an existing <see cref="HttpClient"/>.</summary>
    /// <param name="options">
    /// The options. The handler of <paramref name="httpClient"/> replaces
    /// <see cref="DynamoKvClientOptions.TrustedRoots"/> and <see cref="DynamoKvClientOptions.ConnectTimeout"/>.
    /// </param>
    /// <param name="httpClient">
    /// The HTTP client, which the caller disposes. It must not retry requests, or a write could be applied twice.
    /// </param>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    public DynamoKvClient(DynamoKvClientOptions options, HttpClient httpClient)
    {
        ArgumentNullException.ThrowIfNull(httpClient);
        var settings = ClientSettingsValidator.ValidateAndCopy(options);
        _transport = new HttpNodeTransport(httpClient, settings);
        _runner = new RetryRunner(settings, _transport, SystemRandom);
        Cache = new MergeableCache(options.MaxCacheBytes, options.TimeProvider);
        FinalFlush = new FinalFlush(Cache);
        SerializerOptions = options.SerializerOptions;
    }

    internal DynamoKvClient(DynamoKvClientOptions options, INodeTransport transport, Random random)
    {
        (_transport, _isSimulated) = (transport, true);
        _runner = new RetryRunner(ClientSettingsValidator.ValidateAndCopy(options), transport, random);
        Cache = new MergeableCache(options.MaxCacheBytes, options.TimeProvider);
        FinalFlush = new FinalFlush(Cache);
        SerializerOptions = options.SerializerOptions;
    }

    /// <inheritdoc/>
    public JsonSerializerOptions? SerializerOptions { get; }

    internal MergeableCache Cache { get; }

    internal FinalFlush FinalFlush { get; }

    // Jitter must differ between processes, so a real client has no fixed seed.
    private static Random SystemRandom => Random.Shared;

    /// <inheritdoc/>
    public Task<GetResult> GetAsync(
        string key, GetOptions? options = null, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        OperationValidator.ValidateRead(key, options);
        var progress = new ReadProgress(options?.QuorumTimeout);
        var call = new RetriedCall<GetResult>(
            "get", (node, token) => _transport.GetAsync(node, key, options, progress, token))
        {
            Key = key,
            Read = progress,
        };
        return AddLastDeleteAsync(key, _runner.RunAsync(call, cancellationToken));
    }

    /// <inheritdoc/>
    public Task<WriteResponse> PutAsync(
        KeyContext context,
        BinaryData value,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        var put = WriteAsync(context, value, options, cancellationToken);
        return ISimulationContext.Report(this, "put", context.Key, put);
    }

    /// <inheritdoc/>
    public Task<WriteResponse> DeleteAsync(
        KeyContext context, WriteOptions? options = null, CancellationToken cancellationToken = default)
    {
        var (number, delete) = (MergeableCache.NextNumber(), WriteAsync(context, null, options, cancellationToken));
        return ISimulationContext.Report(this, "delete", context.Key, RecordDeleteAsync(number, context, delete));
    }

    /// <inheritdoc/>
    public Task<WriteResponse> UpdateAsync(
        string key,
        Func<BinaryData?, BinaryData> change,
        Func<IReadOnlyList<BinaryData>, BinaryData> merge,
        UpdateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        ArgumentNullException.ThrowIfNull(change);
        ArgumentNullException.ThrowIfNull(merge);
        OperationValidator.ValidateRead(key, options?.Read);
        OperationValidator.ValidateWriteOptions(options?.Write, isDelete: false);
        FinalFlush.Include(options?.HandleCache);
        var update = new KeyUpdater(this, _runner.Policy, key, change, merge, options).RunAsync(cancellationToken);

        // Only a mergeable handle observes the reads, and it reports its own calls.
        return options?.OnRead is null ? ISimulationContext.Report(this, "update", key, update) : update;
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<string> ListKeysAsync(string? prefix = null, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        OperationValidator.ValidateUnicode(prefix, nameof(prefix));
        return ListPagesAsync(prefix, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<BatchResult>> BatchAsync(
        IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        OperationValidator.ValidateBatch(operations);
        return RunBatchAsync([.. operations], cancellationToken);
    }

    /// <summary>
    /// Cancels the client's background requests, and closes its connections, unless the caller supplied the
    /// <see cref="HttpClient"/>. Unlike <see cref="DisposeAsync"/>, this method drops pending changes.
    /// </summary>
    public void Dispose()
    {
        _isDisposed = true;
        _runner.Dispose();
        _ownedHttpClient?.Dispose();
    }

    /// <summary>
    /// Tries for up to five seconds to write the pending changes of mergeable types, and then disposes the client. To
    /// learn whether they were stored, call <see cref="Mergeable.MergeableClientExtensions.FlushAsync"/> first.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        // A host that has used up its time for stopping must not wait again when it disposes its services.
        // After a simulation has ended, its clock no longer advances, so the timeout would never fire.
        var canWait = !FinalFlush.HasRun && (!_isSimulated || ISimulationContext.IsActive);
        if (canWait && !_isDisposed && FinalFlush.GetPending().Length > 0)
        {
            using var timeout = new CancellationTokenSource(MaxDisposalTime, Cache.Time);
            await FinalFlush.RunAsync(timeout.Token).ConfigureAwait(ISimulationContext.IsActive);
        }

        Dispose();
    }

    private static DynamoKvClientOptions CreateOptions(Uri[] nodes)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        var options = new DynamoKvClientOptions();
        Array.ForEach(nodes, options.Nodes.Add);
        return options;
    }

    internal Task<WriteResponse> WriteAsync(
        KeyContext context, BinaryData? value, WriteOptions? options, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        OperationValidator.ValidateWrite(context, options, isDelete: value is null);
        var call = new RetriedCall<WriteResponse>(
            value is null ? "delete" : "put",
            (node, token) => _transport.WriteAsync(node, context, value, options, token))
        {
            Key = context.Key,
            OnTimeout = static cause => new WriteResponse(WriteOutcome.Unknown) { Cause = cause },
            FindUnknownCause = static response => response.Cause,
        };
        return _runner.RunAsync(call, cancellationToken);
    }

    private async Task<GetResult> AddLastDeleteAsync(string key, Task<GetResult> get)
    {
        var read = AddSerializerOptions(await get.ConfigureAwait(ISimulationContext.IsActive));
        return Cache.FindDelete(key) is { } delete ? read with { LastDelete = delete } : read;
    }

    private GetResult AddSerializerOptions(GetResult read) => SerializerOptions is { } options
        ? read with { Siblings = [.. read.Siblings.Select(sibling => sibling with { SerializerOptions = options })] }
        : read;

    private async Task<WriteResponse> RecordDeleteAsync(long number, KeyContext context, Task<WriteResponse> delete)
    {
        var response = await delete.ConfigureAwait(ISimulationContext.IsActive);
        Cache.RecordDelete(number, context, response);
        return response;
    }

    private async Task<IReadOnlyList<BatchResult>> RunBatchAsync(
        BatchOperation[] operations, CancellationToken cancellationToken)
    {
        var number = MergeableCache.NextNumber();
        var results = await new ChunkedBatch(_transport, _runner, operations).RunAsync(cancellationToken)
            .ConfigureAwait(ISimulationContext.IsActive);
        foreach (var (operation, result) in operations.Zip(results))
        {
            if (operation is BatchOperation.Delete delete)
            {
                Cache.RecordDelete(number, delete.Context, result.Write);
            }
        }

        return SerializerOptions is null
            ? results
            : [.. results.Select(one => one.Read is { } read ? one with { Read = AddSerializerOptions(read) } : one)];
    }

    private async IAsyncEnumerable<string> ListPagesAsync(
        string? prefix, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        string? cursor = null;
        do
        {
            var call = new RetriedCall<ListedKeys>(
                "list_keys", (node, token) => _transport.ListKeysAsync(node, prefix, cursor, token));
            var page = await _runner.RunAsync(call, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            if (cursor is not null && page.NextCursor == cursor)
            {
                throw new DynamoKvException(
                    DynamoKvError.UnexpectedResponse,
                    "The key listing returned the same page twice. Check that no proxy ignores the query string.");
            }

            foreach (var key in page.Keys)
            {
                cancellationToken.ThrowIfCancellationRequested();
                yield return key;
            }

            cursor = page.NextCursor;
        }
        while (cursor is not null);
    }
}

using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.EventLoop;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Hosting.Supervision;
using DynamoKv.Engine.Hosting.Traces;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Runs one real node on a dedicated thread, and restarts it from disk after a failure (docs/adr/0016).
/// </summary>
internal sealed class NodeHost : INodeHost, IDisposable
{
    private readonly NodeOptions _nodeOptions;
    private readonly NodeHostOptions _options;
    private readonly IStoreFactory _storeFactory;
    private readonly TimeProvider _time;
    private readonly HostClock _clock;
    private readonly NodeInbox _inbox;
    private readonly NodeTraceRecorder _traceRecorder;
    private readonly MembershipPublisher _membershipPublisher;
    private volatile NodeEventLoop? _loop; // Null until the host starts.
    private volatile NodeSupervisor? _supervisor;

    /// <summary>Creates a host. It rejects all input until <see cref="StartAsync"/> is called.</summary>
    /// <param name="behaviour">The node's options. Gossip is required. N, R and W apply only to a new cluster.</param>
    /// <param name="stores">Opens the node's store. The caller remains responsible for the factory.</param>
    /// <param name="time">The time source. The default is the system clock.</param>
    public NodeHost(
        NodeId id, NodeOptions behaviour, NodeHostOptions options, IStoreFactory stores, TimeProvider? time = null)
    {
        if (behaviour.Gossip is null)
        {
            throw new ArgumentException(
                "A real node requires gossip, because members use it to discover each other.", nameof(behaviour));
        }

        (Id, _nodeOptions, _options, _storeFactory, _time) = (id, behaviour, options, stores, time ?? TimeProvider.System);
        _clock = new HostClock(_time);
        _inbox = new NodeInbox(id, options, _time);
        _traceRecorder = new NodeTraceRecorder(options, _clock);
        _membershipPublisher = new MembershipPublisher(id, behaviour);
    }

    /// <inheritdoc/>
    public NodeId Id { get; }

    /// <inheritdoc/>
    public NodeOptions Options => _membershipPublisher.Options;

    /// <inheritdoc/>
    public HashRing Ring => _membershipPublisher.Ring;

    /// <inheritdoc/>
    public string? Trouble => _inbox.UnavailableReason;

    /// <summary>Called on the event loop with the exception that made the node fail.</summary>
    public Action<Exception>? Failed { get; init; }

    /// <summary>Called on the event loop when the node has restarted after a failure.</summary>
    public Action? Recovered { get; init; }

    /// <summary>
    /// Called on the event loop with all current and former members whenever the node starts or the membership changes.
    /// The callback must not block.
    /// </summary>
    public Action<IReadOnlyList<MemberRecord>>? MembersChanged
    {
        get => _membershipPublisher.Changed;
        init => _membershipPublisher.Changed = value;
    }

    /// <summary>Called on any thread after the node has accepted and executed a command.</summary>
    public Action<NodeCommand>? CommandCompleted { get; init; }

    /// <summary>Receives request and commit latencies.</summary>
    public IHostObserver? Watch { get; init; }

    /// <summary>The node's counters, accumulated across restarts.</summary>
    public NodeCounters Counters { get; } = new();

    public HostMetrics Figures => _inbox.AddMetrics(_loop?.Metrics ?? default);

    /// <summary>Timestamps trace events, so that an injected clock fault does not distort the live view.</summary>
    internal TimeProvider? EventTime
    {
        get => _traceRecorder.EventTime;
        init => _traceRecorder.EventTime = value;
    }

    /// <summary>Receives the disk registry after each commit that changes it.</summary>
    internal ClusterGuard? Guard
    {
        get => _membershipPublisher.Guard;
        init => _membershipPublisher.Guard = value;
    }

    /// <summary>True if the event loop has nothing to do until it is woken.</summary>
    internal bool IsAsleep => _inbox.Queue.IsReaderAsleep;

    private long RequestTimestamp => Watch is null ? 0 : _time.GetTimestamp();

    /// <summary>
    /// Starts the node. Call this method only once. The task completes when the node is ready, or when it is waiting to
    /// retry because its disk is full.
    /// </summary>
    /// <exception cref="StoreRefusedException">
    /// The store is in use, damaged, too new or owned by another node.
    /// </exception>
    /// <exception cref="StoreFailedException">The store cannot be read or written.</exception>
    public Task StartAsync(ITransport transport) => (_supervisor ??= CreateSupervisor(transport)).StartAsync();

    /// <summary>
    /// Rejects new requests, waits up to <see cref="NodeHostOptions.StopWithin"/> for requests in progress, and closes
    /// the store.
    /// </summary>
    public Task StopAsync()
    {
        _inbox.BeginStop();
        return _supervisor?.Stopped ?? Task.CompletedTask;
    }

    /// <inheritdoc/>
    public bool TryReceive(NodeId sender, Message message) => _inbox.TryReceive(sender, message);

    /// <inheritdoc/>
    public int Receive(NodeId sender, IReceivedMessages messages) => _inbox.Receive(sender, messages);

    /// <inheritdoc/>
    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        _inbox.SubmitAsync(request, null, RequestTimestamp, cancellation);

    /// <inheritdoc/>
    public Task<ClientResponse> SubmitAsync(Func<OperationId, ClientRequest> request, CancellationToken cancellation) =>
        _inbox.SubmitAsync(null, request, RequestTimestamp, cancellation);

    /// <inheritdoc/>
    public void Submit(ReadOnlySpan<DirectRequest> requests) => _inbox.Submit(requests, RequestTimestamp);

    /// <inheritdoc/>
    public Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation) =>
        SendCommandAsync(number => command with { Number = number }, cancellation);

    /// <inheritdoc/>
    public Task<CommandAnswer> SendCommandAsync(Func<long, NodeCommand> command, CancellationToken cancellation) =>
        CommandCompleted is { } completed
            ? SendAndReportAsync(command, completed, cancellation)
            : _inbox.EnqueueAsync(new PendingCommand(command), cancellation);

    /// <inheritdoc/>
    public Task<T> LookAsync<T>(Func<DynamoNode, T> look, CancellationToken cancellation) =>
        _inbox.EnqueueAsync(new PendingInspection<T>(look), cancellation);

    /// <inheritdoc/>
    public Task<IReadOnlyList<TracedStep>> EventsOfAsync(Key key, CancellationToken cancellation) =>
        LookAsync(_ => _traceRecorder.GetRecentEvents(key), cancellation);

    /// <inheritdoc/>
    public IDisposable Listen(Action<TracedStep> listener) => _traceRecorder.Subscribe(listener);

    /// <summary>Starts to stop the node if it is still running, without waiting for it.</summary>
    public void Dispose() => _inbox.BeginStop();

    private NodeSupervisor CreateSupervisor(ITransport transport)
    {
        var context = new EventLoopContext(Id, _options, _time, _clock, _inbox, transport, Watch);
        var alarm = new EventLoopAlarm(_time, _clock, _inbox.Queue, transport.Links);
        var loop = _loop = new NodeEventLoop(context, alarm, _traceRecorder, _membershipPublisher);
        return new NodeSupervisor(context, loop, alarm, () => OpenIncarnation(transport)) { Failed = Failed, Recovered = Recovered };
    }

    private HostedIncarnation OpenIncarnation(ITransport transport) =>
        HostedIncarnation.Open(Id, _nodeOptions, _options, _storeFactory, _clock.Elapsed, Counters, transport, _time);

    private async Task<CommandAnswer> SendAndReportAsync(
        Func<long, NodeCommand> command, Action<NodeCommand> completed, CancellationToken cancellation)
    {
        NodeCommand? sent = null;
        var pending = new PendingCommand(number => sent = command(number));
        var answer = await _inbox.EnqueueAsync(pending, cancellation).ConfigureAwait(false);
        if (answer is CommandAnswer.Done && sent is not null)
        {
            completed(sent);
        }

        return answer;
    }
}

using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Runs one node on a thread of its own: takes inputs in batches, steps the node with each, commits once, and only then
/// lets out what the node promises. When the store fails the node ends, and a new one is started on the same store
/// until it works (docs/adr/0016). Dispose only after <see cref="StopAsync"/>.
/// </summary>
public sealed partial class NodeHost : INodeHost, IDisposable
{
    private readonly NodeOptions _behaviour;
    private readonly NodeHostOptions _options;
    private readonly IStoreFactory _stores;
    private readonly TimeProvider _time;
    private readonly HostClock _clock;
    private readonly InputQueue _queue;
    private readonly PendingAnswers _pending;
    private readonly OperationNumbers _numbers = new();
    private readonly StepListeners _listeners = new();
    private readonly Thread _loop;
    private readonly ITimer _alarm;
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ITransport? _transport;
    private volatile NodeOptions _shown;
    private volatile HashRing _ring;
    private volatile string? _trouble;
    private volatile bool _isStopping;
    private long _refused, _dropped;

    /// <summary>Makes a host that does nothing before it is started.</summary>
    /// <param name="id">The node's name.</param>
    /// <param name="behaviour">
    /// How the node behaves; gossip has to be on, because the disk says who is a member. Its N, R and W are those with
    /// which a cluster is founded.
    /// </param>
    /// <param name="options">How the process is bounded, and how the node begins.</param>
    /// <param name="stores">Where its disk is; the host opens and closes stores and leaves the factory to its owner.</param>
    /// <param name="time">The clocks; null: this machine's.</param>
    /// <exception cref="ArgumentException">When gossip is off.</exception>
    public NodeHost(NodeId id, NodeOptions behaviour, NodeHostOptions options, IStoreFactory stores, TimeProvider? time = null)
    {
        if (behaviour.Gossip is null)
        {
            throw new ArgumentException("A real node requires gossip, because members use it to discover each other.", nameof(behaviour));
        }

        (Id, _behaviour, _shown, _options, _stores) = (id, behaviour, behaviour, options, stores);
        _ring = HashRing.Build([new RingMember(id)], new RingOptions());
        _time = time ?? TimeProvider.System;
        _clock = new HostClock(_time);
        Action? callHelper = options.UsesThreadPool && CanPoolHelp() ? CallHelper : null;
        _queue = new InputQueue(options.MaxWaitingRequests, options.MaxWaitingMessages, options.MaxWaitingBytes, _time, callHelper);
        _round = new AnswerRound(_time, () => Watch);
        _pending = new PendingAnswers(options.MaxOpenRequests, options.MaxOpenCommands);
        _batch = new QueuedInput[options.MaxBatch];
        _stepRead = StepRead;
        _travel = new TravelTimes(_clock);
        _recent = new RecentEvents(options.MaxEventsOfKey, options.MaxEventsKept, options.MaxBytesOfEvents);
        _pace = new EventPace(options.MaxEventsKept / 2);
        _noting = new Outbox(isTracing: false) { IsNotingChanges = options.MaxEventsOfKey > 0 };
        _trouble = $"{id} is starting.";
        _alarm = _time.CreateTimer(static host => ((NodeHost)host!).OnAlarm(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _loop = new Thread(Run) { IsBackground = true, Name = $"node {id}" };
    }

    /// <inheritdoc/>
    public NodeId Id { get; }

    /// <inheritdoc/>
    public NodeOptions Options => _shown;

    /// <inheritdoc/>
    public HashRing Ring => _ring;

    /// <inheritdoc/>
    public string? Trouble => _trouble;

    /// <summary>Hears why a life of the node ended; called on the loop. Null: nobody wants to know.</summary>
    public Action<Exception>? Failed { get; init; }

    /// <summary>Hears that the node works again after that; called on the loop. Null: nobody wants to know.</summary>
    public Action? Recovered { get; init; }

    /// <summary>
    /// Hears who is or was a member, with addresses, at the start of a life and after each change; called on the loop,
    /// must not block. Null: nobody wants to know.
    /// </summary>
    public Action<IReadOnlyList<MemberRecord>>? MembersChanged { get; init; }

    /// <summary>Called on any thread after the node has accepted and executed a command. Optional.</summary>
    public Action<NodeCommand>? CommandCompleted { get; init; }

    /// <summary>Measures what the node does; null: nobody does.</summary>
    public IHostWatch? Watch { get; init; }

    /// <summary>What the node has done so far, in all its lives.</summary>
    public NodeCounters Counters { get; } = new();

    /// <summary>What the loop has done so far.</summary>
    public HostFigures Figures => new(
        Volatile.Read(ref _batches), Volatile.Read(ref _inputs), TimeSpan.FromTicks(Volatile.Read(ref _commitTicks)), _queue.Count,
        _pending.OpenRequests, Volatile.Read(ref _timers), Volatile.Read(ref _refused), Volatile.Read(ref _dropped), Volatile.Read(ref _lives));

    /// <summary>
    /// Starts the node; to be called once. The task ends when the node works, or rests because its disk is full.
    /// </summary>
    /// <param name="transport">Carries its messages.</param>
    /// <exception cref="StoreRefusedException">When its disk is in use, damaged, too new or another node's.</exception>
    /// <exception cref="StoreFailedException">When its disk can't be read or written.</exception>
    public Task StartAsync(ITransport transport)
    {
        _transport = transport;
        _loop.Start();
        return _started.Task;
    }

    /// <summary>
    /// Stops the node: takes no more requests, waits for those under way as long as its options say, commits and closes
    /// the store.
    /// </summary>
    public Task StopAsync()
    {
        _isStopping = true;
        if (!_loop.IsAlive)
        {
            _stopped.TrySetResult();
        }

        _queue.Wake();
        return _stopped.Task;
    }

    /// <inheritdoc/>
    public bool TryReceive(NodeId sender, Message message)
    {
        if (_queue.TryAdd(sender, message))
        {
            return true;
        }

        Interlocked.Increment(ref _dropped);
        return false;
    }

    /// <inheritdoc/>
    public int Receive(NodeId sender, IReceivedMessages messages)
    {
        if (_queue.TryAdd(sender, messages))
        {
            return 0;
        }

        Interlocked.Add(ref _dropped, messages.Count);
        return messages.Count;
    }

    /// <inheritdoc/>
    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        Submit(request, null, cancellation);

    /// <inheritdoc/>
    public Task<ClientResponse> SubmitAsync(Func<OperationId, ClientRequest> request, CancellationToken cancellation) => Submit(null, request, cancellation);

    /// <inheritdoc/>
    public void Submit(ReadOnlySpan<DirectRequest> requests)
    {
        var began = Watch is null ? 0 : _time.GetTimestamp();
        foreach (var request in requests)
        {
            request.Began = began;
        }

        var seats = _pending.TakeSeats(requests.Length);
        var added = _isStopping ? 0 : _queue.Add(requests[..seats]);
        _pending.GiveSeatsBack(seats - added);
        foreach (IHostWork refused in requests[added..])
        {
            refused.Fail(Refusal());
        }
    }

    /// <inheritdoc/>
    public Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation) =>
        SendCommandAsync(number => command with { Number = number }, cancellation);

    /// <inheritdoc/>
    public Task<CommandAnswer> SendCommandAsync(Func<long, NodeCommand> command, CancellationToken cancellation) =>
        CommandCompleted is { } completed
            ? SendAndReportAsync(command, completed, cancellation)
            : Enqueue(new PendingCommand(command), cancellation);

    /// <inheritdoc/>
    public Task<T> LookAsync<T>(Func<DynamoNode, T> look, CancellationToken cancellation) =>
        Enqueue(new PendingLook<T>(look), cancellation);

    /// <inheritdoc/>
    public Task<IReadOnlyList<TracedStep>> EventsOfAsync(Key key, CancellationToken cancellation) =>
        Enqueue(new PendingLook<IReadOnlyList<TracedStep>>(_ => _recent.Of(key)), cancellation);

    /// <inheritdoc/>
    public IDisposable Listen(Action<TracedStep> listener) => _listeners.Add(listener);

    /// <inheritdoc/>
    public void Dispose() => _alarm.Dispose();

    private Task<ClientResponse> Submit(ClientRequest? request, Func<OperationId, ClientRequest>? make, CancellationToken cancellation)
    {
        if (_pending.TakeSeats(1) == 0)
        {
            return Task.FromException<ClientResponse>(Refusal());
        }

        var pending = new PendingRequest(request, make) { Began = Watch is null ? 0 : _time.GetTimestamp() };
        pending.EndWith(cancellation);
        if (!_isStopping && _queue.TryAdd(pending))
        {
            return pending.Task;
        }

        _pending.GiveSeatsBack(1);
        pending.Fail(Refusal());
        return pending.Task;
    }

    private async Task<CommandAnswer> SendAndReportAsync(
        Func<long, NodeCommand> command, Action<NodeCommand> completed, CancellationToken cancellation)
    {
        NodeCommand? sent = null;
        var answer = await Enqueue(new PendingCommand(number => sent = command(number)), cancellation).ConfigureAwait(false);
        if (answer is CommandAnswer.Done && sent is not null)
        {
            completed(sent);
        }

        return answer;
    }

    private Task<T> Enqueue<T>(PendingAnswer<T> pending, CancellationToken cancellation)
    {
        pending.EndWith(cancellation);
        if (_isStopping || !_queue.TryAdd(pending))
        {
            pending.Fail(Refusal());
        }

        return pending.Task;
    }

    // Nothing was done in all of these cases.
    private NodeBusyException Refusal()
    {
        Interlocked.Increment(ref _refused);
        return new NodeBusyException(
            _isStopping ? $"{Id} is shutting down and no longer accepts requests. Send the request to another member."
            : _trouble ?? string.Create(
                CultureInfo.InvariantCulture,
                $"{Id} has reached its limit of {_options.MaxOpenRequests:N0} requests in progress or {_options.MaxWaitingRequests:N0} queued requests. Try again shortly."));
    }
}

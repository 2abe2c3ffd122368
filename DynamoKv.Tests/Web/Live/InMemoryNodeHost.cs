using System.Collections.Concurrent;
using System.Threading.Channels;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Tests.Live;

/// <summary>A test host that runs one node with an in-memory store on its own event loop.</summary>
internal sealed class InMemoryNodeHost : INodeHost, IDiskMeter, IAsyncDisposable
{
    private readonly Channel<Action> _workQueue = Channel.CreateUnbounded<Action>(new UnboundedChannelOptions { SingleReader = true });
    private readonly ConcurrentDictionary<OperationId, TaskCompletionSource<ClientResponse>> _pendingRequests = new();
    private readonly ConcurrentDictionary<long, TaskCompletionSource<CommandAnswer>> _pendingCommands = new();
    private readonly ConcurrentDictionary<object, Action<TracedStep>> _listeners = new();
    private readonly ConcurrentDictionary<ITimer, bool> _timers = new();
    private readonly DynamoNode _node;
    private readonly IReplicaStore _store;
    private readonly InMemoryNetwork _network;
    private readonly Task _loop;
    private long _lastOperationNumber = 1;
    private long _lastCommandNumber;
    private Instant _now;

    public InMemoryNodeHost(NodeId id, NodeOptions options, RingFactory rings, IReplicaStore store, InMemoryNetwork network)
    {
        (Id, Options, _store, _network) = (id, options, store, network);
        var environment = NodeEnvironment.Plain with { Profile = new ProtocolProfile(ProtocolFeatures.BulkPuts) };
        _node = new DynamoNode(id, options, rings, store, new DeterministicRandom((ulong)id.Value[^1]), environment);
        network.Register(this);
        // Start synchronously, so that every node has an incarnation before any request arrives.
        Step(NodeInput.Started);
        _loop = Task.Run(RunAsync);
    }

    public NodeId Id { get; }

    public NodeOptions Options { get; }

    public IReplicaStore Store => _store;

    public HashRing Ring => _node.Scope.Placement?.Current ?? HashRing.Build([new RingMember(Id)], new RingOptions());

    public string? Trouble { get; set; }

    /// <summary>True if the node reports a full disk. Its store still accepts every write.</summary>
    public bool IsFull { get; set; }

    public DiskUsage? Usage => null;

    /// <summary>The exception with which the next request fails, or null.</summary>
    public Exception? NextRequestFailure { get; set; }

    public int ListenerCount => _listeners.Count;

    public bool TryReceive(NodeId sender, Message message) =>
        _workQueue.Writer.TryWrite(() => Step(NodeInput.MessageReceived(sender, message)));

    public Task<ClientResponse> SubmitAsync(Func<OperationId, ClientRequest> request, CancellationToken cancellation)
    {
        if (NextRequestFailure is { } failure)
        {
            NextRequestFailure = null;
            return Task.FromException<ClientResponse>(failure);
        }

        var made = request(new OperationId(Id, Interlocked.Increment(ref _lastOperationNumber)));
        var answer = _pendingRequests[made.Operation] = new TaskCompletionSource<ClientResponse>(TaskCreationOptions.RunContinuationsAsynchronously);
        _workQueue.Writer.TryWrite(() => Step(NodeInput.RequestReceived(made)));
        return answer.Task.WaitAsync(cancellation);
    }

    /// <summary>Submits the requests as a single input, the way a real host receives a batch.</summary>
    public Task<ClientResponse[]> SubmitBatchAsync(IEnumerable<ClientRequest> requests)
    {
        ImmutableArray<ClientRequest> named = [.. requests.Select(request => request with { Operation = new OperationId(Id, Interlocked.Increment(ref _lastOperationNumber)) })];
        var answers = Task.WhenAll(named.Select(request => (_pendingRequests[request.Operation] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task));
        _workQueue.Writer.TryWrite(() => Step(NodeInput.RequestsReceived(new RequestBatch(named))));
        return answers;
    }

    public Task<CommandAnswer> SendCommandAsync(Func<long, NodeCommand> command, CancellationToken cancellation)
    {
        var made = command(Interlocked.Increment(ref _lastCommandNumber));
        var answer = _pendingCommands[made.Number] = new TaskCompletionSource<CommandAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        _workQueue.Writer.TryWrite(() => Step(NodeInput.CommandReceived(made)));
        return answer.Task.WaitAsync(cancellation);
    }

    public Task<T> LookAsync<T>(Func<DynamoNode, T> look, CancellationToken cancellation)
    {
        if (Trouble is { } reason)
        {
            return Task.FromException<T>(new NodeBusyException(reason));
        }

        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        _workQueue.Writer.TryWrite(() => answer.TrySetResult(ApplyFullDisk(look(_node))));
        return answer.Task.WaitAsync(cancellation);
    }

    public IDisposable Listen(Action<TracedStep> listener)
    {
        var subscriptionKey = new object();
        _listeners[subscriptionKey] = listener;
        return new Subscription(() => _listeners.TryRemove(subscriptionKey, out _));
    }

    public async ValueTask DisposeAsync()
    {
        _workQueue.Writer.TryComplete();
        await _loop;
        foreach (var timer in _timers.Keys)
        {
            await timer.DisposeAsync();
        }
    }

    private T ApplyFullDisk<T>(T result) =>
        IsFull && result is NodeSnapshot snapshot ? (T)(object)(snapshot with { IsDiskFull = true }) : result;

    private async Task RunAsync()
    {
        await foreach (var work in _workQueue.Reader.ReadAllAsync())
        {
            work();
        }
    }

    private void Step(NodeInput input)
    {
        var now = LiveTime.Now(TimeProvider.System);
        _now = now > _now ? now : _now;
        var outbox = new Outbox(isTracing: !_listeners.IsEmpty);
        _node.Step(input, _now, outbox);
        _store.Commit();
        DispatchOutbox(outbox);
    }

    private void DispatchOutbox(Outbox outbox)
    {
        foreach (var nodeTimer in outbox.Traced)
        {
            foreach (var listener in _listeners.Values)
            {
                listener(new TracedStep(_now, nodeTimer));
            }
        }

        foreach (var (receiver, message) in outbox.Messages)
        {
            _network.Send(Id, receiver, message);
        }

        foreach (var response in outbox.Responses)
        {
            if (_pendingRequests.TryRemove(response.Operation, out var answer))
            {
                answer.TrySetResult(response);
            }
        }

        foreach (var answer in outbox.Answers)
        {
            if (_pendingCommands.TryRemove(answer.Number, out var waiting))
            {
                waiting.TrySetResult(answer);
            }
        }

        foreach (var (delay, timer) in outbox.Timers)
        {
            ScheduleTimer(delay, timer);
        }
    }

    private void ScheduleTimer(TimeSpan delay, NodeTimer nodeTimer)
    {
        ITimer? timer = null;
        timer = TimeProvider.System.CreateTimer(
            _ =>
            {
                _workQueue.Writer.TryWrite(() => Step(NodeInput.TimerFired(nodeTimer)));
                if (timer is not null && _timers.TryRemove(timer, out var _))
                {
                    timer.Dispose();
                }
            },
            null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _timers[timer] = true;
        timer.Change(delay, Timeout.InfiniteTimeSpan);
    }

    private sealed class Subscription(Action unsubscribe) : IDisposable
    {
        public void Dispose() => unsubscribe();
    }
}

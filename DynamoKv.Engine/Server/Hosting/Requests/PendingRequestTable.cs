namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>
/// Tracks in-flight requests and commands by number. Only acquiring and releasing slots is thread-safe; other methods
/// run on the event loop. Every request completes or times out, so slots never leak.
/// </summary>
internal sealed class PendingRequestTable(int maxRequests, int maxCommands)
{
    private const int RingCapacity = 4_096; // Must be a power of two.

    // Requests have sequential numbers and mostly complete in order, so a ring buffer has better locality than a
    // dictionary.
    private readonly (long Number, IPendingRequest? Request)[] _recentRequests = new (long, IPendingRequest?)[RingCapacity];
    private readonly Dictionary<long, IPendingRequest> _overflowRequests = [];
    private readonly Dictionary<long, PendingCommand> _commands = [];
    private int _usedSlots;

    /// <summary>The number of requests that are queued or awaiting a response.</summary>
    public int OpenRequests => Volatile.Read(ref _usedSlots);

    /// <summary>Acquires up to the requested number of slots and returns the number acquired.</summary>
    public int AcquireSlots(int requested)
    {
        while (true)
        {
            var taken = OpenRequests;
            var free = Math.Min(requested, maxRequests - taken);
            if (Interlocked.CompareExchange(ref _usedSlots, taken + free, taken) == taken)
            {
                return free;
            }
        }
    }

    public void ReleaseSlots(int count) => Interlocked.Add(ref _usedSlots, -count);

    public void Add(long number, IPendingRequest request)
    {
        ref var slot = ref _recentRequests[number & (RingCapacity - 1)];
        if (slot.Request is not null)
        {
            _overflowRequests.Add(slot.Number, slot.Request);
        }

        slot = (number, request);
    }

    /// <summary>Registers a command. Returns false if too many commands are in flight.</summary>
    public bool TryAdd(long number, PendingCommand command)
    {
        if (_commands.Count >= maxCommands)
        {
            RemoveAbandonedCommands();
        }

        return _commands.Count < maxCommands && _commands.TryAdd(number, command);
    }

    /// <summary>Removes and returns the pending request for an operation. Returns null if there is none.</summary>
    public IPendingRequest? RemoveRequest(OperationId operation)
    {
        ref var slot = ref _recentRequests[operation.Number & (RingCapacity - 1)];
        var request = slot.Request;
        if (request is not null && slot.Number == operation.Number)
        {
            slot = default;
        }
        else if (!_overflowRequests.Remove(operation.Number, out request))
        {
            return null;
        }

        ReleaseSlots(1);
        return request;
    }

    public void CompleteCommand(CommandAnswer answer)
    {
        if (_commands.Remove(answer.Number, out var command))
        {
            command.Complete(answer);
        }
    }

    public void FailAll(Func<Exception> createError)
    {
        foreach (var request in _overflowRequests.Values.Concat(_recentRequests.Select(slot => slot.Request).OfType<IPendingRequest>()))
        {
            ReleaseSlots(1);
            request.Fail(createError());
        }

        foreach (var command in _commands.Values)
        {
            command.Fail(createError());
        }

        Array.Clear(_recentRequests);
        _overflowRequests.Clear();
        _commands.Clear();
    }

    private void RemoveAbandonedCommands()
    {
        foreach (var (number, command) in _commands)
        {
            if (command.IsCompleted)
            {
                _commands.Remove(number); // Dictionary allows removal during enumeration.
            }
        }
    }
}

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// The requests and commands under way, by their numbers. The seats are counted on any thread; all else is the loop's.
/// A node answers every request when its time is over at the latest, so a seat is always given back.
/// </summary>
internal sealed class PendingAnswers(int maxRequests, int maxCommands)
{
    private readonly Dictionary<long, IPendingRequest> _requests = [];
    private readonly Dictionary<long, PendingCommand> _commands = [];
    private int _seats;

    /// <summary>How many requests wait for the loop or for their answer.</summary>
    public int OpenRequests => Volatile.Read(ref _seats);

    /// <summary>Takes seats for requests; gives how many were free.</summary>
    public int TakeSeats(int wanted)
    {
        while (true)
        {
            var taken = OpenRequests;
            var free = Math.Min(wanted, maxRequests - taken);
            if (Interlocked.CompareExchange(ref _seats, taken + free, taken) == taken)
            {
                return free;
            }
        }
    }

    /// <summary>Gives seats of requests back that never came to the node, or have left it.</summary>
    public void GiveSeatsBack(int seats) => Interlocked.Add(ref _seats, -seats);

    public void Add(long number, IPendingRequest request) => _requests.Add(number, request);

    /// <summary>False: there are too many commands under way.</summary>
    public bool TryAdd(long number, PendingCommand command)
    {
        if (_commands.Count >= maxCommands)
        {
            ForgetAbandoned();
        }

        return _commands.Count < maxCommands && _commands.TryAdd(number, command);
    }

    /// <summary>Who has waited for an operation, and waits here no more; null: nobody.</summary>
    public IPendingRequest? Take(OperationId operation)
    {
        if (!_requests.Remove(operation.Number, out var request))
        {
            return null;
        }

        GiveSeatsBack(1);
        return request;
    }

    public void Settle(CommandAnswer answer)
    {
        if (_commands.Remove(answer.Number, out var command))
        {
            command.Settle(answer);
        }
    }

    /// <summary>Ends all waiting without an outcome.</summary>
    public void FailAll(Func<Exception> why)
    {
        foreach (var request in _requests.Values)
        {
            GiveSeatsBack(1);
            request.Fail(why());
        }

        foreach (var command in _commands.Values)
        {
            command.Fail(why());
        }

        _requests.Clear();
        _commands.Clear();
    }

    private void ForgetAbandoned()
    {
        foreach (var (number, command) in _commands)
        {
            if (command.IsOver)
            {
                _commands.Remove(number); // allowed while enumerating, unlike adding
            }
        }
    }
}

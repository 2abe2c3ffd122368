namespace DynamoKv.Engine.Hosting;

/// <summary>
/// The requests and commands under way, by their numbers. The seats are counted on any thread; all else is the loop's.
/// A node answers every request when its time is over at the latest, so a seat is always given back.
/// </summary>
internal sealed class PendingAnswers(int maxRequests, int maxCommands)
{
    private const int Recent = 4_096; // a power of two

    // Numbers follow each other, and most are answered in that order: a ring is read in one sweep, a dictionary all over.
    private readonly (long Number, IPendingRequest? Request)[] _recent = new (long, IPendingRequest?)[Recent];
    private readonly Dictionary<long, IPendingRequest> _older = [];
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

    public void Add(long number, IPendingRequest request)
    {
        ref var place = ref _recent[number & (Recent - 1)];
        if (place.Request is not null)
        {
            _older.Add(place.Number, place.Request);
        }

        place = (number, request);
    }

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
        ref var place = ref _recent[operation.Number & (Recent - 1)];
        var request = place.Request;
        if (request is not null && place.Number == operation.Number)
        {
            place = default;
        }
        else if (!_older.Remove(operation.Number, out request))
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
        foreach (var request in _older.Values.Concat(_recent.Select(place => place.Request).OfType<IPendingRequest>()))
        {
            GiveSeatsBack(1);
            request.Fail(why());
        }

        foreach (var command in _commands.Values)
        {
            command.Fail(why());
        }

        Array.Clear(_recent);
        _older.Clear();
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

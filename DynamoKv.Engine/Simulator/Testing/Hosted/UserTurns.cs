namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Holds the requests of a program's users, and releases one at a time. Thread-safe.</summary>
/// <remarks><see cref="UserOrder"/> chooses the request. Until two users have names, no request is held.</remarks>
internal sealed class UserTurns(WorldCase worldCase, TimeProvider time)
{
    /// <summary>The lines of a batch that take turns. Each one multiplies the number of orders.</summary>
    public const int MaxBatchLines = 10;

    /// <summary>How long a turn can be idle, so that a batch that waits for its lines does not block others.</summary>
    public static readonly TimeSpan MaxIdleTurn = TimeSpan.FromSeconds(1);

    /// <summary>How long the program has to handle the responses that have overtaken a delayed one.</summary>
    public static readonly TimeSpan HandlingTime = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly long _origin = time.GetTimestamp();
    private readonly UserOrder _order = new(worldCase);
    private readonly List<Turn> _held = [];
    private readonly List<Turn> _running = [];
    private ITimer? _timer;

    /// <summary>True if a request is waiting for its turn.</summary>
    public bool HasHeldRequests
    {
        get
        {
            lock (_gate)
            {
                return _held.Count > 0;
            }
        }
    }

    private TimeSpan Now => time.GetElapsedTime(_origin);

    /// <summary>Waits until the user may use the cluster. The caller must dispose of the turn.</summary>
    /// <param name="request">The method and the key or route, by which runs are compared.</param>
    public async Task<Turn> TakeAsync(string user, string request, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var turn = new Turn(this, user);
        Update(() =>
        {
            // A turn ends after its response is sent, so the user's next request can arrive before that.
            var isParallel = _held.Concat(_running).Any(one => one.User == user && !one.IsUsed);
            _order.RecordArrival(user, request, Now, isParallel);
            _held.Add(turn);
        });
        try
        {
            await turn.Granted.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
            return turn;
        }
        catch (OperationCanceledException)
        {
            turn.Dispose();
            throw;
        }
    }

    /// <summary>Ends a turn, lets other users overtake its response, and returns a turn in which to send it.</summary>
    /// <remarks>The new turn is part of the run's order, so a replay delivers the response at the same place.</remarks>
    public async Task<Turn> DelayResponseAsync(Turn used, CancellationToken cancellationToken)
    {
        Update(() => _order.Delay(used.User));
        used.Dispose();
        var turn = await TakeAsync(used.User, "a delayed response", cancellationToken).ConfigureAwait(false);
        await Task.Delay(HandlingTime, time, CancellationToken.None).ConfigureAwait(false);
        turn.Extend();
        return turn;
    }

    /// <inheritdoc cref="UserOrder.RecordGap"/>
    public void RecordGap(OrderGap gap) => Update(() => _order.RecordGap(gap));

    /// <inheritdoc cref="UserOrder.StartFaults"/>
    public void StartFaults() => Update(_order.StartFaults);

    /// <inheritdoc cref="UserOrder.EndFaults"/>
    public void EndFaults() => Update(_order.EndFaults);

    /// <inheritdoc cref="UserOrder.AddTo"/>
    public WorldRunResult AddTo(WorldRunResult result)
    {
        lock (_gate)
        {
            return _order.AddTo(result);
        }
    }

    private void Update(Action change)
    {
        lock (_gate)
        {
            change();
            _timer?.Dispose();

            // Timers count whole milliseconds, so a shorter delay would fire at once.
            _timer = Release() is { } due
                ? time.CreateTimer(
                    _ => Update(() => { }),
                    null,
                    TimeSpan.FromMilliseconds(Math.Max(1, Math.Ceiling((due - Now).TotalMilliseconds))),
                    Timeout.InfiniteTimeSpan)
                : null;
        }
    }

    // Returns the time at which to try again, or null if no request is held.
    private TimeSpan? Release()
    {
        while (_held.Count > 0)
        {
            var now = Now;
            if (_order.HasSeveralUsers && _running.Find(turn => now < turn.IdleUntil) is { } running)
            {
                return running.IdleUntil;
            }

            var (user, until) = _order.TakeNext([.. _held.Select(turn => turn.User)], now);
            if (_held.Find(turn => turn.User == user) is not { } next)
            {
                return until;
            }

            _held.Remove(next);
            _running.Add(next);
            next.IdleUntil = now + MaxIdleTurn;
            next.Granted.SetResult();
        }

        return null;
    }

    /// <summary>A user's right to use the cluster.</summary>
    internal sealed class Turn(UserTurns owner, string user) : IDisposable
    {
        public string User => user;

        public TaskCompletionSource Granted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TimeSpan IdleUntil { get; set; }

        /// <summary>False as long as the user cannot have received a response.</summary>
        public bool IsUsed { get; private set; }

        /// <summary>Reports that the turn is still in use. Call it before a response is sent.</summary>
        public void Extend() => owner.Update(() =>
        {
            (IsUsed, IdleUntil) = (true, owner.Now + MaxIdleTurn);
            owner._order.RecordActivity(user, owner.Now);
        });

        public void Dispose() => owner.Update(() =>
        {
            if (owner._held.Remove(this) || owner._running.Remove(this))
            {
                owner._order.RecordActivity(user, owner.Now);
            }
        });
    }
}

using System.IO.Hashing;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Records what the named users of one run sent, and when, so that a search can plan other orders.</summary>
internal sealed class UserStepRecorder
{
    private readonly List<UserStep> _steps = [];
    private readonly Dictionary<string, UserStep> _arrivals = [];
    private readonly Dictionary<string, int> _counts = [];
    private readonly HashSet<string> _overdue = [];
    private readonly HashSet<string> _parallel = [];
    private TimeSpan? _firstArrival;

    public int Count => _steps.Count;

    public bool HasArrivals => _firstArrival is not null;

    public int CountSteps(string user) => _counts.GetValueOrDefault(user);

    /// <param name="lastActive">When the user's previous request ended.</param>
    /// <param name="isParallel">True if the user still waits for another response.</param>
    public void RecordArrival(string user, string request, TimeSpan now, TimeSpan lastActive, bool isParallel)
    {
        _firstArrival ??= now;
        var pause = isParallel ? TimeSpan.Zero : now - (_arrivals.ContainsKey(user) ? lastActive : _firstArrival.Value);
        var content = XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(request));
        _arrivals[user] = new(user) { Pause = pause, Arrival = _steps.Count, Content = content };
        if (isParallel)
        {
            _parallel.Add(user);
        }
    }

    /// <summary>Notes that the wait for a user has run out. That matters only if the user sends more.</summary>
    public void RecordOverdue(string user)
    {
        if (HasArrivals)
        {
            _overdue.Add(user);
        }
    }

    public void RecordStep(string user)
    {
        var number = CountSteps(user);
        _counts[user] = number + 1;

        // A request that arrived during the setup has no arrival here.
        var step = _arrivals.GetValueOrDefault(user) ?? new(user);
        _steps.Add(step with { Number = number, IsLate = _overdue.Remove(user) });
    }

    public WorldRunResult AddTo(WorldRunResult result) =>
        result with { Steps = [.. _steps], ParallelUsers = [.. _parallel] };
}

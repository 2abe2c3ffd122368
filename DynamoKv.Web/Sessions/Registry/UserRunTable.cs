using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Holds the open runs other than the main run, names them "run-2", "run-3" and so on, and enforces the run limit. A
/// name is never reused for a different run.
/// </summary>
/// <param name="gate">The registry's lock. Methods that add or replace a run acquire it; others require it.</param>
/// <param name="archivedNames">The names of archived runs, which new runs must not take.</param>
internal sealed class UserRunTable(Lock gate, SimulationOptions options, IEnumerable<string> archivedNames)
{
    private const string NamePrefix = "run-";
    private const string RealRunPrefix = "real-";

    private readonly SortedDictionary<int, IManagedRun> _runs = [];
    private readonly HashSet<int> _reservedNumbers = []; // Runs that are being created also count toward the limit.
    private int _lastNumber = archivedNames.Select(ParseNumber).Max() ?? 1;

    public IEnumerable<IManagedRun> All => _runs.Values;

    public IManagedRun? Find(string name) =>
        ParseNumber(name) is { } number && _runs.TryGetValue(number, out var run)
        && GetPrefix(run.Name) == GetPrefix(name)
            ? run
            : null;

    public bool Remove(string name) => ParseNumber(name) is { } number && _runs.Remove(number);

    /// <summary>Adds a run. The run is created outside the lock, because a replay can take a long time.</summary>
    /// <param name="previousName">The run's former name, which is reused if available.</param>
    /// <param name="create">Creates the run, given its name.</param>
    /// <exception cref="RunLimitException">The table is full.</exception>
    public IManagedRun Add(string? previousName, Func<string, IManagedRun> create)
    {
        var number = Reserve(previousName is null ? null : ParseNumber(previousName));
        using var reservation = new RunLease(() => EndReservation(number));
        return Insert(number, create(FormatName(number)));
    }

    /// <summary>
    /// Like <see cref="Add"/>, but names the run "real-2" and so on. Even after a restart, which reuses the numbers of
    /// runs that were not archived, a link to a real run then never shows a simulation.
    /// </summary>
    public IManagedRun AddRealRun(Func<string, IManagedRun> create) =>
        Add(null, name => create(RealRunPrefix + name[NamePrefix.Length..]));

    /// <summary>Like <see cref="Add"/>, for a new run that is created asynchronously.</summary>
    public async Task<IClusterSession> AddAsync(Func<string, Task<SimulationSession>> create)
    {
        var number = Reserve(null);
        using var reservation = new RunLease(() => EndReservation(number));
        return Insert(number, await create(FormatName(number)));
    }

    /// <summary>Puts a run in the place of the open run with its name. Returns that run, or null if none.</summary>
    public IManagedRun? Replace(IManagedRun run)
    {
        lock (gate)
        {
            var previous = Find(run.Name);
            if (previous is not null)
            {
                _runs[ParseNumber(run.Name)!.Value] = run;
            }

            return previous;
        }
    }

    private int Reserve(int? preferred)
    {
        lock (gate)
        {
            if (_runs.Count + _reservedNumbers.Count >= options.MaxRuns)
            {
                var minutes = options.RunIdleTime.TotalMinutes.ToString("0.#", CultureInfo.InvariantCulture);
                throw new RunLimitException(
                    $"The server has reached its limit of {options.MaxRuns} open "
                    + $"{(options.MaxRuns == 1 ? "run" : "runs")} in addition to 'main'. "
                    + $"Use an existing run, or try again later. A run closes after {minutes} minutes "
                    + "without a viewer.");
            }

            var number = preferred is { } old && !_runs.ContainsKey(old) && !_reservedNumbers.Contains(old)
                ? old
                : _lastNumber + 1;
            _lastNumber = Math.Max(_lastNumber, number);
            _reservedNumbers.Add(number);
            return number;
        }
    }

    private IManagedRun Insert(int number, IManagedRun run)
    {
        lock (gate)
        {
            _runs.Add(number, run);
            return run;
        }
    }

    private void EndReservation(int number)
    {
        lock (gate)
        {
            _reservedNumbers.Remove(number);
        }
    }

    private static string FormatName(int number) => string.Create(CultureInfo.InvariantCulture, $"{NamePrefix}{number}");

    private static string? GetPrefix(string name) =>
        name.StartsWith(NamePrefix, StringComparison.Ordinal) ? NamePrefix
        : name.StartsWith(RealRunPrefix, StringComparison.Ordinal) ? RealRunPrefix
        : null;

    private static int? ParseNumber(string name) =>
        GetPrefix(name) is { } prefix
        && int.TryParse(name.AsSpan(prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}

// The part of the registry that gives others only a look at a run that somebody holds for himself.
namespace DynamoKv.Web.Sessions;

public sealed partial class RunRegistry
{
    private readonly Dictionary<string, ReservedRun> _held = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _protected = new(StringComparer.Ordinal); // and why

    /// <inheritdoc/>
    public IReadOnlyList<IClusterSession> All
    {
        get
        {
            lock (_gate)
            {
                return [.. Everything.Select(AsOthersHaveIt)];
            }
        }
    }

    /// <inheritdoc/>
    public IClusterSession? Find(string name)
    {
        lock (_gate)
        {
            return Own(name) is { } run ? AsOthersHaveIt(run) : null;
        }
    }

    /// <inheritdoc/>
    public IDisposable Hold(IClusterSession run, Func<SessionLimits> terms)
    {
        ArgumentNullException.ThrowIfNull(run);
        var reserved = new ReservedRun(run, terms);
        lock (_gate)
        {
            if (!_held.TryAdd(run.Name, reserved))
            {
                throw new InvalidOperationException($"Run {run.Name} is already reserved.");
            }
        }

        return new RunHold(() => LetGo(reserved));
    }

    /// <inheritdoc/>
    public IDisposable Protect(IClusterSession run, string why)
    {
        ArgumentNullException.ThrowIfNull(run);
        lock (_gate)
        {
            _protected[run.Name] = why;
        }

        return new RunHold(() => Unprotect(run.Name));
    }

    private void Unprotect(string name)
    {
        lock (_gate)
        {
            _protected.Remove(name);
        }
    }

    /// <summary>Refuses to end a run that only somebody else may end.</summary>
    private void RequireOthersMayEnd(string name)
    {
        lock (_gate)
        {
            if ((_held.TryGetValue(name, out var reserved) ? reserved.Limits.Faults : _protected.GetValueOrDefault(name)) is { } why)
            {
                throw new RunReservedException(why);
            }
        }
    }

    private void LetGo(ReservedRun reserved)
    {
        reserved.LetGo();
        lock (_gate)
        {
            if (_held.GetValueOrDefault(reserved.Name) == reserved)
            {
                _held.Remove(reserved.Name);
            }
        }
    }

    /// <summary>Under the lock: all runs as they are.</summary>
    private IReadOnlyList<IClusterSession> Everything => [_main, .. _own.Values];

    /// <summary>Under the lock: a run as it is; null: there is none.</summary>
    private IClusterSession? Own(string name) =>
        name == MainName ? _main : NumberOf(name) is { } number && _own.TryGetValue(number, out var session) ? session : null;

    private IClusterSession AsOthersHaveIt(IClusterSession run) =>
        _held.TryGetValue(run.Name, out var reserved) ? reserved : run;

    private IReadOnlyList<IClusterSession> EverythingNow()
    {
        lock (_gate)
        {
            return Everything;
        }
    }
}

using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Tracks the runs that a user, such as a teacher, has reserved or protected. A reserved run is read-only for other
/// users. A protected run can be used, but not closed or deleted, by other users.
/// </summary>
/// <param name="gate">
/// The registry's lock, which callers of <see cref="GetRestrictedView"/> and <see cref="Remove"/> must hold.
/// </param>
internal sealed class RunReservations(Lock gate)
{
    private readonly Dictionary<string, ReservedRun> _reservedRuns = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _protectionReasons = new(StringComparer.Ordinal);
    private readonly Dictionary<long, (string Reason, Action<IClusterSession> OnOpened)> _pins = [];

    /// <summary>The IDs of the stored runs that must not be deleted.</summary>
    public long[] PinnedIds
    {
        get
        {
            lock (gate)
            {
                return [.. _pins.Keys];
            }
        }
    }

    /// <summary>Returns a run as other users see it.</summary>
    public IClusterSession GetRestrictedView(IClusterSession run) => _reservedRuns.GetValueOrDefault(run.Name) ?? run;

    public void Remove(string name)
    {
        _reservedRuns.Remove(name);
        _protectionReasons.Remove(name);
    }

    public IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> limits)
    {
        var view = new ReservedRun(run, limits);
        lock (gate)
        {
            if (!_reservedRuns.TryAdd(run.Name, view))
            {
                throw new InvalidOperationException($"Run {run.Name} is already reserved.");
            }
        }

        return new RunLease(() =>
        {
            view.Release();
            lock (gate)
            {
                if (_reservedRuns.GetValueOrDefault(run.Name) == view)
                {
                    _reservedRuns.Remove(run.Name);
                }
            }
        });
    }

    public IDisposable Protect(string name, string reason)
    {
        lock (gate)
        {
            _protectionReasons[name] = reason;
        }

        return new RunLease(() =>
        {
            lock (gate)
            {
                _protectionReasons.Remove(name);
            }
        });
    }

    public IDisposable Pin(long archiveId, string reason, Action<IClusterSession> onOpened)
    {
        lock (gate)
        {
            _pins[archiveId] = (reason, onOpened);
        }

        return new RunLease(() =>
        {
            lock (gate)
            {
                _pins.Remove(archiveId);
            }
        });
    }

    public (string Reason, Action<IClusterSession> OnOpened)? FindPin(long archiveId)
    {
        lock (gate)
        {
            return _pins.TryGetValue(archiveId, out var pin) ? pin : null;
        }
    }

    /// <summary>Throws if the run is reserved or protected, and therefore cannot be closed or deleted.</summary>
    public void ThrowIfRestricted(string name)
    {
        lock (gate)
        {
            var reason = _reservedRuns.TryGetValue(name, out var view)
                ? view.Restrictions.FaultsDisabledReason
                : _protectionReasons.GetValueOrDefault(name);
            if (reason is not null)
            {
                throw new RunReservedException(reason);
            }
        }
    }
}

using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Tracks the runs that one browser tab has opened and limits them to <see cref="SimulationOptions.MaxRunsOfPage"/>, so
/// that one user cannot exhaust the server's capacity. A further run closes the one that the tab has not used for the
/// longest time. Not thread-safe.
/// </summary>
/// <param name="findReservedRun">Finds a reserved run that this user may modify and others may only view.</param>
public sealed class PageRunTracker(IRunRegistry registry, int maxRuns, Func<string, IClusterSession?>? findReservedRun = null)
{
    private readonly List<string> _openRunNames = []; // Least recently used first.
    private int _pendingCount; // Runs that are still being created.

    /// <summary>Reserves slots from another quota, such as a classroom's. Null uses the tab's quota.</summary>
    public Func<RunSlotLease>? SlotProvider { get; set; }

    /// <summary>Closes a reserved run that this user controls. Returns false for any other run.</summary>
    public Func<string, bool>? TryCloseReservedRun { get; init; }

    /// <summary>Returns true if the user is a teacher, who may close any private run.</summary>
    public Func<bool>? IsTeacher { get; init; }

    /// <summary>The visitor who owns this tab's runs, or null if any visitor may modify any run.</summary>
    public RunOwner? Owner { get; init; }

    /// <summary>The simulation that this tab last showed, or null if it has shown none.</summary>
    internal string? LastShownName { get; private set; }

    /// <summary>True if the tab can open another run only in place of an old one.</summary>
    internal bool IsFull => _openRunNames.Count(name => registry.Find(name) is not null) + _pendingCount >= maxRuns;

    /// <summary>Returns the run with this visitor's restrictions applied, or null if it does not exist.</summary>
    public IClusterSession? Find(string name)
    {
        if (_openRunNames.Remove(name))
        {
            _openRunNames.Add(name);
        }

        return findReservedRun?.Invoke(name)
            ?? (registry.Find(name) is { } run ? Owner?.RestrictAccess(run) ?? run : null);
    }

    /// <summary>Returns true if another visitor opened the run, so this visitor can only view or fork it.</summary>
    public bool IsOwnedByAnotherVisitor(string name) => findReservedRun?.Invoke(name) is null && Owner?.IsOwnedByAnotherVisitor(name) == true;

    public void ClaimOwnership(string name) => Owner?.ClaimOwnership(name);

    /// <exception cref="ArgumentException">The run is the shared main run or does not exist.</exception>
    /// <exception cref="RunReservedException">Only another user may close the run.</exception>
    public void Close(string name)
    {
        if (TryCloseReservedRun?.Invoke(name) == true)
        {
            return;
        }

        if (registry.Find(name) is not { Privacy.IsPublic: false } || IsTeacher?.Invoke() != true)
        {
            Owner?.EnsureCanClose(name);
        }

        registry.Close(name);
    }

    /// <exception cref="RunLimitException">The server or the class has reached its limit of runs.</exception>
    public IClusterSession Open(Func<IClusterSession> open)
    {
        using var slot = AcquireSlot();
        return slot.Assign(open());
    }

    /// <summary>Opens a run within the quota, holding a slot while the run is created.</summary>
    /// <exception cref="RunLimitException">The server or the class has reached its limit of runs.</exception>
    public async Task<IClusterSession> OpenAsync(Func<Task<IClusterSession>> open)
    {
        using var slot = AcquireSlot();
        return slot.Assign(await open());
    }

    /// <summary>Remembers a run for the cluster pages, unless it has no running nodes, as in a recording.</summary>
    internal void RememberShown(IClusterRun run) => LastShownName = run.Controls is null ? LastShownName : run.Name;

    private RunSlotLease AcquireSlot()
    {
        if (SlotProvider is { } provider)
        {
            return provider();
        }

        if (_pendingCount >= maxRuns)
        {
            throw new RunLimitException("This page is still opening its other runs. Try again when they are open.");
        }

        _pendingCount++;
        return new RunSlotLease(run =>
        {
            _pendingCount--;
            if (run is not null)
            {
                _openRunNames.RemoveAll(name => name == run.Name || registry.Find(name) is null);
                _openRunNames.Add(run.Name);
                ClaimOwnership(run.Name);
                CloseOldestIfOverLimit();
            }
        });
    }

    // This happens last, because the new run may be a fork of the oldest one, or may fail to open.
    private void CloseOldestIfOverLimit()
    {
        if (_openRunNames.Count <= maxRuns)
        {
            return;
        }

        var oldest = _openRunNames[0];
        _openRunNames.RemoveAt(0);
        try
        {
            registry.Close(oldest);
        }
        catch (RunReservedException)
        {
            // A class has taken the run over, and closes it when the class ends.
        }
    }
}

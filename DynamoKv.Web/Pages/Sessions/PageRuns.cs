namespace DynamoKv.Web.Sessions;

/// <summary>
/// The runs that one page has opened and that are still there: at most <see cref="SimulationOptions.MaxRunsOfPage"/>,
/// so that one person who tries out a lot leaves room for the others. One a page in a browser; not thread-safe.
/// </summary>
/// <param name="registry">Knows which runs are there.</param>
/// <param name="most">How many may be there at a time.</param>
/// <param name="own">Runs that others only look at, but that are acted in from here; null: none are.</param>
public sealed class PageRuns(IRunRegistry registry, int most, Func<string, IClusterSession?>? own = null)
{
    private readonly List<string> _opened = [];
    private int _coming; // that are being made

    /// <summary>
    /// Somebody else who counts the runs that are opened here, as a class does; null: the page counts them.
    /// </summary>
    public Func<RunRoom>? CountedBy { get; set; }

    /// <summary>
    /// Ends a run that only who looks at this page, or few others, may end; false: it is none of those.
    /// </summary>
    public Func<string, bool>? EndOwn { get; init; }

    /// <summary>Who looks at the page; null: all act in all runs.</summary>
    public RunOwner? Owner { get; init; }

    /// <summary>A run, as it may be used from here; null: there is none.</summary>
    public IClusterSession? Find(string name) => own?.Invoke(name) ?? (registry.Find(name) is { } run ? Owner?.Of(run) ?? run : null);

    /// <summary>Whether another visitor has opened a run: here it is looked at, and forked.</summary>
    public bool IsOthers(string name) => own?.Invoke(name) is null && Owner?.IsOthers(name) == true;

    /// <summary>A run was opened here, whoever counts it.</summary>
    public void Take(string name) => Owner?.Take(name);

    /// <summary>Ends a run.</summary>
    /// <exception cref="ArgumentException">When all share it, or there is none.</exception>
    /// <exception cref="RunReservedException">When only somebody else may end it; says who.</exception>
    public void Close(string name)
    {
        if (EndOwn?.Invoke(name) != true)
        {
            Owner?.RequireMayEnd(name);
            registry.Close(name);
        }
    }

    /// <summary>Opens a run.</summary>
    /// <exception cref="RunLimitException">When the page has opened its most runs already; says which.</exception>
    public IClusterSession Open(Func<IClusterSession> open)
    {
        ArgumentNullException.ThrowIfNull(open);
        using var room = FindRoom();
        return room.Take(open());
    }

    /// <summary>Opens a run that takes a while.</summary>
    /// <exception cref="RunLimitException">When the page has opened its most runs already; says which.</exception>
    public async Task<IClusterSession> OpenAsync(Func<Task<IClusterSession>> open)
    {
        ArgumentNullException.ThrowIfNull(open);
        using var room = FindRoom();
        return room.Take(await open());
    }

    private RunRoom FindRoom()
    {
        if (CountedBy is { } counted)
        {
            return counted();
        }

        _opened.RemoveAll(name => registry.Find(name) is null);
        if (_opened.Count + _coming >= most)
        {
            var opened = string.Join(", ", _opened.Select(name => $"/lab/{name}"));
            throw new RunLimitException(string.Create(
                CultureInfo.InvariantCulture,
                $"This page has reached its limit of {most} open runs ({opened}). Continue one of them, or wait for an idle run to close automatically."));
        }

        _coming++;
        return new RunRoom(run =>
        {
            _coming--;
            if (run is not null)
            {
                _opened.Add(run.Name);
                Take(run.Name);
            }
        });
    }
}

using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace DynamoKv.Web.Sessions;

/// <summary>
/// Whoever looks at a page, as the owner of the runs that he opens there: others look at them and fork them. One a page
/// in a browser.
/// </summary>
/// <param name="owners">Which browser opened which run.</param>
public sealed class RunOwner(RunOwners owners)
{
    private const string WhyOpen = "Only the visitor who opened this run can close it. The run also closes automatically after a period with no viewers.";

    private readonly ConditionalWeakTable<IClusterSession, IClusterSession> _seen = []; // a run stays the same object for as long as it is looked at

    /// <summary>By what the browser is known again; a new one until it has said it.</summary>
    public string Key { get; set; } = RandomNumberGenerator.GetHexString(32);

    /// <summary>A run was opened here.</summary>
    public void Take(string run) => owners.Give(run, Key);

    /// <summary>The run that the first page shows; null: it has shown none yet.</summary>
    public string? First
    {
        get => owners.FirstOf(Key);
        set => owners.ShowFirst(value ?? throw new ArgumentNullException(nameof(value)), Key);
    }

    /// <summary>Whether somebody else has opened a run.</summary>
    public bool IsOthers(string run) => owners.IsOthers(run, Key);

    /// <summary>A run as it may be used from here.</summary>
    public IClusterSession Of(IClusterSession run)
    {
        ArgumentNullException.ThrowIfNull(run);
        return IsOthers(run.Name) ? _seen.GetValue(run, other => new VisitedRun(other)) : run;
    }

    /// <summary>Refuses to end somebody else's run.</summary>
    /// <exception cref="RunReservedException">When it is.</exception>
    public void RequireMayEnd(string run)
    {
        if (IsOthers(run))
        {
            throw new RunReservedException(WhyOpen);
        }
    }
}

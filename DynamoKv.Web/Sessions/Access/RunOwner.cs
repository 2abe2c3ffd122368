using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Represents a visitor as the owner of the runs that they open. Other visitors can only view and fork those runs.
/// There is one instance per browser tab.
/// </summary>
public sealed class RunOwner(RunOwnershipRegistry owners)
{
    private const string CloseDeniedMessage = "Only the visitor who opened this run can close it. The run also closes automatically after a period with no viewers.";

    // Ensures that the same run always gets the same wrapper.
    private readonly ConditionalWeakTable<IClusterSession, IClusterSession> _readOnlyWrappers = [];

    /// <summary>
    /// The key that identifies the browser across visits. A random key is used until the browser sends its stored key.
    /// </summary>
    public string BrowserKey { get; set; } = RandomNumberGenerator.GetHexString(32);

    /// <summary>Returns true if the browser is a teacher's. Without this function, every run stays private.</summary>
    public Func<bool>? IsTeacher { get; init; }

    /// <summary>Called with each run that the browser creates or forks, unless the browser is a teacher's.</summary>
    public Action<IClusterSession>? OnStudentRunCreated { get; init; }

    public void ClaimOwnership(string run) => owners.SetOwner(run, BrowserKey);

    /// <summary>
    /// Records that this browser created or forked a run. The run is private, unless it is a teacher's demo. See
    /// also <see cref="RunScopedVisitor"/>.
    /// </summary>
    public void RecordCreation(IClusterSession run, bool isDemo = false)
    {
        var (created, isTeacher) = (AuthorizedRun.Unwrap(run), IsTeacher?.Invoke() == true);
        owners.SetCreator(created, BrowserKey);
        SetPrivacy(created, isTeacher && isDemo ? RunPrivacy.Public : RunPrivacy.OwnedBy(KeyHash));
        if (!isTeacher)
        {
            OnStudentRunCreated?.Invoke(created);
        }
    }

    /// <summary>Returns true if this browser created the run. A private run keeps its creator in the archive.</summary>
    public bool HasCreated(IClusterSession run) =>
        owners.IsCreator(run, BrowserKey) || (run is not ReservedRun && Owns(run.Privacy));

    public bool Owns(RunPrivacy? privacy) => privacy?.Owner is { } hash && hash == KeyHash;

    /// <summary>The run last shown on this browser's home page, or null if none has been shown.</summary>
    public string? HomeRunName
    {
        get => owners.GetHomeRun(BrowserKey);
        set => owners.SetHomeRun(value ?? throw new ArgumentNullException(nameof(value)), BrowserKey);
    }

    internal string KeyHash => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(BrowserKey)));

    // A student keeps control of a run that the teacher has reopened.
    public bool IsOwnedByAnotherVisitor(string run) =>
        owners.IsOwnedByAnotherBrowser(run, BrowserKey) && !Owns(owners.FindPrivacy(run));

    /// <summary>Returns the run, wrapped as read-only if another visitor owns it.</summary>
    public IClusterSession RestrictAccess(IClusterSession run) =>
        IsOwnedByAnotherVisitor(run.Name) ? _readOnlyWrappers.GetValue(run, other => new SpectatorRun(other)) : run;

    public void EnsureCanClose(string run)
    {
        if (IsOwnedByAnotherVisitor(run))
        {
            throw new RunReservedException(CloseDeniedMessage);
        }
    }

    internal static void SetPrivacy(IClusterSession run, RunPrivacy privacy)
    {
        (run as SimulationSession)?.SetPrivacy(privacy);
        (run as RecordedSession)?.Privacy = privacy;
    }
}

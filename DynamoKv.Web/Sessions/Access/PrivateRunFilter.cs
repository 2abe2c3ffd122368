using System.Collections.Concurrent;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// The registry as one browser tab or API request sees it. Other users' private runs do not exist here, whether they
/// are open or archived, unless a class is presenting them. Pages and routes find runs only through this class.
/// </summary>
/// <param name="seesAll">Returns true if the user is a teacher, or if the server has no teacher.</param>
/// <param name="owner">Identifies the browser, or null for a user who owns no run.</param>
internal sealed class PrivateRunFilter(IRunRegistry registry, Func<bool> seesAll, RunOwner? owner = null) : IRunRegistry
{
    private readonly ConcurrentDictionary<IClusterSession, bool> _shownSharedRuns = new();
    private volatile bool _hasShownOthersWork;

    /// <summary>Returns true for a run that a class keeps for this student, who may be on another device.</summary>
    public Func<IClusterSession, bool>? IsOwnClassRun { get; init; }

    public IClusterSession Main => registry.Main;

    public IReadOnlyList<IClusterSession> All => [.. registry.All.Where(IsVisible)];

    public RunArchiveService? StoredRuns => field ??= registry.StoredRuns?.Filter(run => IsVisible(RunPrivacy.Of(run)));

    /// <summary>True if this filter has returned a run that it would hide now. The caller may still hold it.</summary>
    public bool HasShownHiddenRuns =>
        (_hasShownOthersWork && !seesAll()) || _shownSharedRuns.Keys.Any(run => !IsVisible(run));

    /// <summary>Call this when the runs that this filter has returned are no longer displayed.</summary>
    public void ForgetShownRuns()
    {
        _hasShownOthersWork = false;
        _shownSharedRuns.Clear();
    }

    public IClusterSession? Find(string name) => registry.Find(name) is { } run && IsVisible(run) ? run : null;

    public IClusterSession Open(long archiveId, ReplayMonitor? monitor = null) => IsHidden(archiveId)
        ? throw new KeyNotFoundException($"Stored run {RunArchiveService.FormatRunName(archiveId)} was not found.")
        : registry.Open(archiveId, monitor);

    public void Close(string name)
    {
        if (registry.Find(name) is { } run && !IsVisible(run))
        {
            throw new ArgumentException($"Run '{name}' was not found.");
        }

        registry.Close(name);
    }

    public bool DeleteStored(long archiveId) => !IsHidden(archiveId) && registry.DeleteStored(archiveId);

    public IClusterSession Create(ulong? seed) => registry.Create(seed);

    public IClusterSession CreateDemo(ulong? seed) => registry.CreateDemo(seed);

    public IClusterSession Create(ScenarioFile file, ulong? seed) => registry.Create(file, seed);

    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        registry.CreateAtEvent(file, eventCount, monitor);

    public IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> getRestrictions) =>
        registry.Reserve(run, getRestrictions);

    public IDisposable Protect(IClusterSession run, string reason) => registry.Protect(run, reason);

    SimulationSession IRunRegistry.CreateTestCluster(WorldCase worldCase, TestSuiteSession? suite) =>
        registry.CreateTestCluster(worldCase, suite);

    SimulationSession IRunRegistry.ReplaceTestCluster(string name, WorldCase worldCase, TestSuiteSession? suite) =>
        registry.ReplaceTestCluster(name, worldCase, suite);

    IClusterSession IRunRegistry.OpenRecording(RunRecording recording) => registry.OpenRecording(recording);

    private bool IsHidden(long archiveId) =>
        registry.StoredRuns?.Find(archiveId) is { } run && !IsVisible(RunPrivacy.Of(run));

    // A class reserves exactly the runs that its teacher presents.
    private bool IsVisible(IClusterSession run)
    {
        var privacy = run.Privacy;
        if (privacy.IsShared)
        {
            _shownSharedRuns[run] = true;
        }

        return run is ReservedRun || IsOwnClassRun?.Invoke(run) == true || IsVisible(privacy);
    }

    private bool IsVisible(RunPrivacy privacy)
    {
        if (privacy.IsPublic || owner?.Owns(privacy) == true)
        {
            return true;
        }

        var isVisible = seesAll();
        if (isVisible)
        {
            _hasShownOthersWork = true;
        }

        return isVisible;
    }
}

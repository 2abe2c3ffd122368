using System.Runtime.CompilerServices;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Sessions.Archive;
using DynamoKv.Web.UI.Sessions.Recordings;
using DynamoKv.Web.UI.Sessions.Registry;
using DynamoKv.Web.UI.Sessions.Simulation;

namespace DynamoKv.Web.UI.Sessions.Access;

/// <summary>
/// Wraps the run registry for one browser tab and enforces the same scopes as the REST API. A missing scope causes a
/// <see cref="ScopeMissingException"/>. Creating, opening, closing and deleting runs requires the admin scope.
/// </summary>
public sealed class AuthorizedRunRegistry(IRunRegistry registry, IVisitorAccessor visitor) : IRunRegistry
{
    // Ensures that the same run always gets the same wrapper.
    private readonly ConditionalWeakTable<IClusterSession, AuthorizedRun> _wrappers = [];

    /// <inheritdoc/>
    public IClusterSession Main => Wrap(registry.Main);

    /// <inheritdoc/>
    public IReadOnlyList<IClusterSession> All => [.. registry.All.Select(Wrap)];

    /// <inheritdoc/>
    public RunArchiveService? StoredRuns => registry.StoredRuns;

    /// <summary>
    /// Wraps a run so that it enforces the visitor's scopes. Returns the run unchanged if it is read-only or the
    /// visitor is not signed in.
    /// </summary>
    public IClusterSession Wrap(IClusterSession run) =>
        run is AuthorizedRun or RecordedSession or RestoringRun || !visitor.Current.HasSignedIn ? run : _wrappers.GetValue(run, one => new AuthorizedRun(one, visitor, Wrap));

    /// <inheritdoc/>
    public IClusterSession? Find(string name) => registry.Find(name) is { } run ? Wrap(run) : null;

    /// <inheritdoc/>
    public IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> getRestrictions) =>
        registry.Reserve(AuthorizedRun.Unwrap(run), getRestrictions);

    /// <inheritdoc/>
    public IDisposable Protect(IClusterSession run, string reason) => registry.Protect(AuthorizedRun.Unwrap(run), reason);

    /// <inheritdoc/>
    public IClusterSession Create(ulong? seed) => OpenAsAdmin(() => registry.Create(seed));

    /// <inheritdoc/>
    public IClusterSession Create(ScenarioFile file, ulong? seed) => OpenAsAdmin(() => registry.Create(file, seed));

    /// <inheritdoc/>
    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        OpenAsAdmin(() => registry.CreateAtEvent(file, eventCount, monitor));

    /// <inheritdoc/>
    public IClusterSession Open(long archiveId, ReplayMonitor? monitor = null) => OpenAsAdmin(() => registry.Open(archiveId, monitor));

    /// <inheritdoc/>
    public void Close(string name)
    {
        visitor.Current.RequireScopes(AccessScope.Admin);
        registry.Close(name);
    }

    /// <inheritdoc/>
    public bool DeleteStored(long archiveId)
    {
        visitor.Current.RequireScopes(AccessScope.Admin);
        return registry.DeleteStored(archiveId);
    }

    IClusterSession IRunRegistry.OpenRecording(RunRecording recording) =>
        OpenAsAdmin(() => registry.OpenRecording(recording));

    private IClusterSession OpenAsAdmin(Func<IClusterSession> open)
    {
        visitor.Current.RequireScopes(AccessScope.Admin);
        return Wrap(open());
    }
}

using System.Runtime.CompilerServices;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Wraps the run registry for one browser tab and enforces the same scopes as the REST API. A missing scope causes a
/// <see cref="ScopeMissingException"/>. Opening, closing and deleting runs requires the admin scope. Unlike in the
/// API, the read scope is enough to create a simulation, to control and close it, and to reopen or delete one's own
/// private runs.
/// </summary>
/// <param name="owner">Identifies the browser, or null if no run counts as the visitor's own.</param>
public sealed class AuthorizedRunRegistry(IRunRegistry registry, IVisitorAccessor visitor, RunOwner? owner = null)
    : IRunRegistry
{
    private const string DemoPrefix = "demo-";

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
    /// visitor is neither signed in nor a student.
    /// </summary>
    public IClusterSession Wrap(IClusterSession run) =>
        run is AuthorizedRun or RecordedSession or RestoringRun
        || visitor.Current is { HasSignedIn: false, IsStudent: false } ? run
        : _wrappers.GetValue(run, one => new AuthorizedRun(one, GetVisitorOf(one), Adopt));

    /// <summary>Gives this browser full control of a run that was just created for it, and wraps the run.</summary>
    public IClusterSession Adopt(IClusterSession created)
    {
        owner?.RecordCreation(created);
        return Wrap(created);
    }

    /// <summary>Returns the visitor with the scopes that apply to the named run.</summary>
    public Visitor GetVisitorOf(string name) => (registry.Find(name) is { } run ? GetVisitorOf(run) : visitor).Current;

    /// <summary>Returns the visitor with the scopes that apply to a stored run.</summary>
    public Visitor GetVisitorOf(long archiveId) => new RunScopedVisitor(
        visitor, () => StoredRuns?.Find(archiveId) is { } run && owner?.Owns(RunPrivacy.Of(run)) == true).Current;

    /// <inheritdoc/>
    public IClusterSession? Find(string name) => registry.Find(name) is { } run ? Wrap(run) : null;

    /// <inheritdoc/>
    public IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> getRestrictions) =>
        registry.Reserve(AuthorizedRun.Unwrap(run), getRestrictions);

    /// <inheritdoc/>
    public IDisposable Protect(IClusterSession run, string reason) => registry.Protect(AuthorizedRun.Unwrap(run), reason);

    /// <inheritdoc/>
    public IClusterSession Create(ulong? seed) => CreateOwn(() => registry.Create(seed));

    public IClusterSession CreateDemo(ulong? seed) => CreateOwn(() => registry.CreateDemo(seed), isDemo: true);

    /// <inheritdoc/>
    public IClusterSession Create(ScenarioFile file, ulong? seed) =>
        CreateOwn(() => registry.Create(file, seed), IsBundledDemo(file));

    /// <inheritdoc/>
    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        CreateOwn(() => registry.CreateAtEvent(file, eventCount, monitor));

    /// <inheritdoc/>
    public IClusterSession Open(long archiveId, ReplayMonitor? monitor = null) =>
        OpenAsAdmin(GetVisitorOf(archiveId), () => registry.Open(archiveId, monitor));

    /// <inheritdoc/>
    public void Close(string name)
    {
        GetVisitorOf(name).RequireScopes(AccessScope.Admin);
        registry.Close(name);
    }

    /// <inheritdoc/>
    public bool DeleteStored(long archiveId)
    {
        GetVisitorOf(archiveId).RequireScopes(AccessScope.Admin);
        return registry.DeleteStored(archiveId);
    }

    IClusterSession IRunRegistry.OpenRecording(RunRecording recording) =>
        Adopt(OpenAsAdmin(visitor.Current, () => registry.OpenRecording(recording)));

    // The name is not enough, because a user's file can have any name.
    private static bool IsBundledDemo(ScenarioFile file) =>
        file.Name.StartsWith(DemoPrefix, StringComparison.Ordinal)
        && ReferenceEquals(file, BuiltInScenarios.Default.Find(file.Name)?.ParseResult.File);

    private RunScopedVisitor GetVisitorOf(IClusterSession run) => new(visitor, () => owner?.HasCreated(run) == true);

    private IClusterSession CreateOwn(Func<IClusterSession> create, bool isDemo = false)
    {
        visitor.Current.RequireScopes(AccessScope.Read);
        var created = create();
        owner?.RecordCreation(created, isDemo);
        return Wrap(created);
    }

    private IClusterSession OpenAsAdmin(Visitor user, Func<IClusterSession> open)
    {
        user.RequireScopes(AccessScope.Admin);
        return Wrap(open());
    }
}

using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Records which browser opened each run on a shared server. Ownership does not restrict the REST API. Thread-safe.
/// </summary>
public sealed class RunOwnershipRegistry(IRunRegistry registry, HostingMode hostingMode)
{
    private readonly ConcurrentDictionary<string, string> _ownerByRun = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> _homeRunByBrowser = new(StringComparer.Ordinal);

    // Keyed by instance, so that a run that is later reopened under the same name grants nothing to its first creator.
    private readonly ConditionalWeakTable<IClusterSession, string> _creatorByRun = [];

    public void SetCreator(IClusterSession run, string browserKey) => _creatorByRun.AddOrUpdate(run, browserKey);

    public bool IsCreator(IClusterSession run, string browserKey) =>
        _creatorByRun.TryGetValue(run, out var creator) && creator == browserKey;

    /// <summary>Assigns a run to a browser and removes the entries for runs that no longer exist.</summary>
    public void SetOwner(string run, string browserKey)
    {
        foreach (var (closedRun, _) in _ownerByRun.Where(pair => registry.Find(pair.Key) is null))
        {
            _ownerByRun.TryRemove(closedRun, out var formerOwner);
            _homeRunByBrowser.TryRemove(KeyValuePair.Create(formerOwner ?? string.Empty, closedRun));
        }

        _ownerByRun[run] = browserKey;
    }

    public RunPrivacy? FindPrivacy(string run) => registry.Find(run)?.Privacy;

    public string? GetHomeRun(string browserKey) => _homeRunByBrowser.GetValueOrDefault(browserKey);

    public void SetHomeRun(string run, string browserKey) => _homeRunByBrowser[browserKey] = run;

    public bool IsOwnedByAnotherBrowser(string run, string browserKey) => hostingMode.AllowsRemoteClients && _ownerByRun.TryGetValue(run, out var owner) && owner != browserKey;
}

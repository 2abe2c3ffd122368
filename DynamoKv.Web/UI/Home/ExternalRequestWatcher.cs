using DynamoKv.Web.UI.Lab.Workspace;

namespace DynamoKv.Web.UI.Home;

/// <summary>Notices requests that another client, such as curl, sends to the displayed run.</summary>
internal sealed class ExternalRequestWatcher(DisplayedRun run, TimeProvider time)
{
    private static readonly TimeSpan InterruptionTime = TimeSpan.FromSeconds(8);

    private OperationId? _lastSeen;
    private long _shownAt;

    /// <summary>The key of the request to show, or null if there is none.</summary>
    public Key? Key { get; private set; }

    /// <summary>Marks all requests so far as seen.</summary>
    public void Dismiss() => (_lastSeen, Key) = (run.Session.Controls?.LatestRequest, null);

    public void Ignore(OperationId ownRequest) => _lastSeen = ownRequest;

    /// <param name="isInterruption">True to show a request only briefly, because the tour is in progress.</param>
    public void Update(bool isInterruption)
    {
        if (run.Session.Controls?.LatestRequest is { } id && id != _lastSeen
            && run.State.Snapshot.Operations.LastOrDefault(operation => operation.Id == id) is { } request)
        {
            (_lastSeen, _shownAt, Key) = (id, time.GetTimestamp(), request.Key);
        }
        else if (isInterruption && time.GetElapsedTime(_shownAt) >= InterruptionTime)
        {
            Key = null;
        }
    }
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Chooses the key and the request that all views show, as far as the user has selected none. It follows requests that
/// people send, and otherwise stays on a completed request long enough to read it. A write that a person
/// sent stays until its hints are delivered.
/// </summary>
internal sealed class SubjectSelector(TimeProvider time, KeyRequestTracker tracker)
{
    public static readonly TimeSpan RequestDwell = TimeSpan.FromSeconds(8);

    /// <summary>How long a request that a person sent stays before the next one replaces it.</summary>
    private static readonly TimeSpan ManualDwell = TimeSpan.FromSeconds(3);

    private (IClusterSession Session, long Cursor, bool IsPlaying)? _previous;
    private (OperationId? Own, OperationId? Other) _followed;
    private OperationId? _shown;
    private OperationId? _followedWrite;
    private bool _isAwaitingHandoff;
    private bool _isKeyGuessed;
    private long _requestSince;
    private long? _followedAt;

    public Key? Key { get; private set; }

    /// <summary>The request to show, or null if it is the key's latest request.</summary>
    public OperationId? Operation { get; private set; }

    /// <param name="own">The viewer's latest request, if any.</param>
    public void Update(IClusterSession session, ViewerState state, Selection selection, OperationId? own)
    {
        if (_previous?.Session != session)
        {
            (Key, _shown, _followed) = (null, null, (null, session.Controls?.LatestRequest));
            (_followedWrite, _isKeyGuessed) = (null, true);
        }

        var hasSought = !state.IsPlaying && _previous is { } previous
            && (previous.IsPlaying ? state.Cursor < previous.Cursor : state.Cursor != previous.Cursor);
        var isNewMoment = hasSought || (_previous?.Session != session && !state.IsPlaying);
        _previous = (session, state.Cursor, state.IsPlaying);
        var chosen = selection.Key ?? Find(state, selection.Operation)?.Key;
        if ((chosen ?? ChooseKey(session, state, hasSought)) is var key && key != Key)
        {
            (Key, _shown) = (key, null);
        }

        FollowPeople(session, state, chosen, own);
        tracker.Retained = _followedWrite;
        var requests = Key is { } subject ? tracker.Read(session, state.Cursor, subject) : [];
        var wasOnWrite = _shown == _followedWrite;
        var latest = requests is [.., var last] ? last.Request.Operation : (OperationId?)null;
        if (isNewMoment || _shown is null || (state.IsPlaying && time.GetElapsedTime(_requestSince) >= RequestDwell))
        {
            var completed = requests.LastOrDefault(request => request.HasEnded || request.Request.Operation == _shown);
            Show(isNewMoment ? latest : completed?.Request.Operation ?? latest);
        }

        FollowHandoff(requests.LastOrDefault(request => request.Request.Operation == _followedWrite), wasOnWrite);
        Operation = _shown == latest ? null : _shown;
    }

    private static OperationView? Find(ViewerState state, OperationId? id) =>
        id is null ? null : state.Snapshot.Operations.FindLast(operation => operation.Id == id);

    /// <summary>Returns the last key that a person or the API used, or else the default run's cart, or null.</summary>
    private static Key? FindFamiliarKey(IClusterSession session, ViewerState state)
    {
        var requested = session.Controls?.FindRequestedKey(state.IsPlaying ? session.Now : state.Now);
        var hasCart = session.Scenario is { Name: CartsScenario.Name } file && DemoFile.IsEndless(file);
        return requested is null && hasCart ? CartsScenario.ConflictKey : requested;
    }

    /// <summary>Keeps the key, unless it is a guess or the user has sought, and no node stores it.</summary>
    private Key? ChooseKey(IClusterSession session, ViewerState state, bool hasSought)
    {
        int Rate(Key? key) => key is { } rated ? InformativeKeyFinder.Rate(session, state.Snapshot, rated) : -1;
        var isEmpty = (hasSought || (state.IsPlaying && _isKeyGuessed && _followedAt is null)) && Rate(Key) == 0;
        if (Key is not null && !isEmpty)
        {
            return Key;
        }

        var familiar = FindFamiliarKey(session, state);
        _isKeyGuessed = familiar is null;
        if (familiar is not null)
        {
            return familiar;
        }

        var best = InformativeKeyFinder.Find(session, state.Snapshot);
        return Rate(best) > Rate(Key) ? best : Key;
    }

    /// <summary>Shows the viewer's request at once, and a request to the API once the last one has been read.</summary>
    private void FollowPeople(IClusterSession session, ViewerState state, Key? chosen, OperationId? own)
    {
        var other = session.Mode == SessionMode.Live
            ? state.Snapshot.Operations.FindLast(operation => operation.IsHeard)?.Id
            : session.Controls?.LatestRequest;
        var isFree = _followedAt is not { } since || time.GetElapsedTime(since) >= ManualDwell;
        var request = Find(state, own == _followed.Own ? null : own)
            ?? Find(state, isFree && other != _followed.Other ? other : null);
        if (request is not null && request.Key == (chosen ?? request.Key))
        {
            (Key, _followed) = (request.Key, (own, other));
            _followedAt = time.GetTimestamp();
            _followedWrite = request.Kind == OperationKind.Get ? _followedWrite : request.Id;
            Show(request.Id);
        }
    }

    /// <summary>Stays on a write while a hint is pending, and returns to the write when the hint is gone.</summary>
    private void FollowHandoff(TracedRequest? write, bool wasShown)
    {
        var isPending = write is not null && write.Hints.Exists(hint => hint.IsPending);
        if (write is { Hints.Count: > 0 } && (isPending ? wasShown : _isAwaitingHandoff))
        {
            (_shown, _requestSince) = (write.Request.Operation, time.GetTimestamp());
        }

        _isAwaitingHandoff = isPending;
    }

    private void Show(OperationId? operation) =>
        (_requestSince, _shown) = (operation == _shown ? _requestSince : time.GetTimestamp(), operation);
}

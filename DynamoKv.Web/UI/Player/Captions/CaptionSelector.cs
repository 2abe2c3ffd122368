using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Captions;

/// <summary>
/// Chooses the caption to show during playback. Each caption stays long enough to be read, then gives way to the most
/// important caption that arrived in the meantime.
/// </summary>
/// <param name="isFollowing">
/// True if another user controls playback, so the event at the cursor gets no priority.
/// </param>
public sealed class CaptionSelector(TimeProvider time, bool isFollowing = false)
{
    public static readonly TimeSpan MinDisplayTime = TimeSpan.FromSeconds(2);

    /// <summary>The maximum simulated age of a response that is used as the caption in a paused classroom.</summary>
    private static readonly TimeSpan MaxResponseAge = TimeSpan.FromSeconds(5);

    private const int MaxCaptionsPerFrame = 30; // At most this many captions arrive between two frames.

    private Caption? _currentCaption;
    private Caption? _ownResponse; // The response to the user's latest request.
    private OperationId? _supersededOperation; // A request whose response was superseded by a later fault or heal.
    private Key? _currentKey;
    private long _shownAt;
    private bool _hasNewerCaption;

    /// <summary>The run's log, which tells the key of an event outside a request. Null treats them all as relevant.</summary>
    public IClusterLog? Log { get; set; }

    private bool HasMinDisplayTimeElapsed => time.GetElapsedTime(_shownAt) >= MinDisplayTime;

    /// <summary>Returns the caption to show, or null if there is none.</summary>
    /// <param name="selectedKey">
    /// The selected key, or null for all keys. Requests for other keys are skipped unless the cursor is exactly on
    /// their event.
    /// </param>
    /// <param name="ownOperation">
    /// The user's latest request. Its response stays visible until the next request, fault or heal.
    /// </param>
    public Caption? GetCaption(ViewerState state, Key? selectedKey, OperationId? ownOperation = null)
    {
        // Hold a caption only during playback; when playback stops, no later frame would replace it.
        var isMoving = state.IsPlaying && (state.IsHeadMoving || !state.IsAtHead);
        var all = state.Captions;
        var isAtCursor = selectedKey is { } looked && all is [.., var last] && last.EventNumber == state.Cursor && IsRelevantToKey(last, looked, state.Snapshot);
        if (isFollowing && !isMoving && !isAtCursor && (selectedKey is { } followedKey ? FindLatestResponse(all, followedKey, state.Snapshot) : FindLatestClusterEvent(all)) is { } outcome)
        {
            return GetCaption([outcome], isMoving);
        }

        if (state.IsAtHead && FindOwnResponse(ownOperation, state, selectedKey) is { } answer)
        {
            return GetCaption([answer], isMoving);
        }

        IReadOnlyList<Caption> relevant = selectedKey is { } key && (isMoving || isFollowing || state.IsAtHead || all.Count == 0 || all[^1].EventNumber != state.Cursor)
            ? [.. all.TakeLast(isMoving && _currentCaption is not null ? MaxCaptionsPerFrame : all.Count).Where(caption => IsRelevantToKey(caption, key, state.Snapshot))]
            : all;
        var keepsCurrent = relevant.Count == 0 && all.Count > 0 && _currentCaption?.EventNumber <= state.Cursor
            && selectedKey == _currentKey;
        _currentKey = selectedKey;
        return keepsCurrent ? _currentCaption : GetCaption(relevant, isMoving);
    }

    private Caption? FindOwnResponse(OperationId? ownOperation, ViewerState state, Key? selectedKey)
    {
        if (ownOperation is null || ownOperation == _supersededOperation || (selectedKey is not null && state.Snapshot.Operations.All(one => one.Id != ownOperation || one.Key != selectedKey)))
        {
            return _ownResponse = null;
        }

        _ownResponse = state.Captions.LastOrDefault(caption => IsResponseTo(caption, ownOperation))
            ?? (_ownResponse?.Operation == ownOperation ? _ownResponse : null);
        if (state.Captions.Any(caption => caption.EventNumber > _ownResponse?.EventNumber && IsInjectedFaultOrHeal(caption)))
        {
            (_supersededOperation, _ownResponse) = (ownOperation, null);
        }

        return _ownResponse;
    }

    /// <summary>Returns the caption for the response to the key's latest request, if that response is recent.</summary>
    private static Caption? FindLatestResponse(IReadOnlyList<Caption> all, Key key, ClusterSnapshot snapshot)
    {
        var last = snapshot.Operations.LastOrDefault(operation => operation.Key == key)?.Id;
        return last is null ? null : all.LastOrDefault(caption => IsResponseTo(caption, last) && snapshot.Now - caption.At < MaxResponseAge);
    }

    private static bool IsResponseTo(Caption caption, OperationId? operation) => caption.Operation == operation && caption.Tone is CaptionTone.Success or CaptionTone.Trouble;

    /// <summary>Returns the latest cluster event. Client requests are irrelevant when no key is selected.</summary>
    private static Caption? FindLatestClusterEvent(IReadOnlyList<Caption> all) => all.LastOrDefault(caption => caption is { Operation: null, IsBackground: false });

    private bool IsRelevantToKey(Caption caption, Key key, ClusterSnapshot snapshot) => caption.Operation is { } id
        ? snapshot.Operations.Any(operation => operation.Id == id && operation.Key == key)
        : caption is { Tone: not CaptionTone.Progress, IsBackground: false } && !IsAboutOtherKeys(caption, key);

    /// <summary>An exchange is about a whole range. Its effect on the key has a caption of its own.</summary>
    private bool IsAboutOtherKeys(Caption caption, Key key) => Log?.ReadLog(caption.EventNumber, 1) is [var entry]
        && (entry.What is TraceEvent.ExchangeStarted or TraceEvent.ExchangeEnded
            || (EventSubject.KeyOf(entry.What) is { } about && about != key));

    /// <summary>Returns the caption to show, or null if there is none.</summary>
    /// <param name="captions">The captions up to the cursor, oldest first.</param>
    public Caption? GetCaption(IReadOnlyList<Caption> captions, bool isPlaying)
    {
        var newest = captions.Count == 0 ? null : captions[^1];
        var isContinued = isPlaying && newest is not null && _currentCaption is not null && newest.EventNumber >= _currentCaption.EventNumber;
        if (!isContinued)
        {
            Show(newest);
        }
        else if (HasMinDisplayTimeElapsed && captions.Where(caption => caption.EventNumber > _currentCaption!.EventNumber).Reverse().MaxBy(GetPriority) is { } next)
        {
            Show(next);
        }

        _hasNewerCaption = newest?.EventNumber > _currentCaption?.EventNumber;
        return _currentCaption;
    }

    /// <summary>Returns true, once per update, if a newer caption is due and the caller should re-render.</summary>
    public bool TryConsumePendingUpdate()
    {
        var isDue = _hasNewerCaption && HasMinDisplayTimeElapsed;
        _hasNewerCaption &= !isDue;
        return isDue;
    }

    private void Show(Caption? caption) => (_currentCaption, _shownAt) = (caption, time.GetTimestamp());

    /// <summary>Returns true for an injected fault or heal, as opposed to one node's suspicion of a peer.</summary>
    private static bool IsInjectedFaultOrHeal(Caption caption) => caption is { Operation: null, Node: null, IsBackground: false, Tone: CaptionTone.Fault or CaptionTone.Mended };

    private static int GetPriority(Caption caption) => caption.Tone switch
    {
        CaptionTone.Progress => 0,
        CaptionTone.Request => 1,
        CaptionTone.Success => 2,
        CaptionTone.Fault when IsInjectedFaultOrHeal(caption) => 4,
        _ => 3,
    };
}

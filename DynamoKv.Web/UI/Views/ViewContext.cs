using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// The input of a Lab view: the run, the playback position and the selection. Immutable, and equal to the
/// previous context if nothing visible has changed. Views keep only presentation state, such as zoom.
/// </summary>
public sealed record ViewContext(IClusterSession Session, ViewerState State, Selection Selection, IViewHost Host)
{
    /// <summary>True if events are spaced evenly in causal order rather than by time.</summary>
    public bool UsesCausalSpacing { get; init; }

    /// <summary>The verdict whose counterexample is displayed, or null if none is.</summary>
    public AssertionVerdict? CounterexampleVerdict { get; init; }

    /// <summary>True if the view is hidden because it would reveal the answer to an open question.</summary>
    public bool IsHiddenUntilAnswered { get; init; }

    /// <summary>The clocks that an open question compares. They are drawn in place of a hidden view.</summary>
    internal ClockPair? ComparedVersions { get; init; }

    public bool IsTableView { get; init; }

    /// <summary>The presentation in a lesson or for an audience, or null in the Lab.</summary>
    public StageOptions? Stage { get; init; }

    /// <summary>The reason that simulation actions such as faults are disabled, or null if they are allowed.</summary>
    public string? ActionsDisabledReason { get; init; }

    /// <summary>True if diagrams show a toolbar for the selected item. False for spectators.</summary>
    public bool HasTools { get; init; }

    /// <summary>The key that views show while no key is selected, or null if there is none.</summary>
    public Key? DefaultKey { get; init; }

    /// <summary>The request that views show while none is selected, or null for the key's latest request.</summary>
    public OperationId? DefaultOperation { get; init; }

    /// <summary>Reads the key's requests from the log. All views of a page share one tracker.</summary>
    internal KeyRequestTracker RequestTracker { get; init; } = new();

    /// <summary>The results that the followers of a class share. Other viewers share nothing.</summary>
    internal SharedResults Shared { get; init; }

    /// <summary>The facts about the shown request. All views get the same instance until the facts change.</summary>
    internal RingRequests Requests => Shared.Get(
        (Cursor, Key, ClientNames, ShownOperation, Selection.Message),
        () => Shared.Read(
            RequestTracker, nameof(Requests), () => new KeyRequestTracker(),
            tracker => tracker.GetAt(Session, Cursor, Key, ClientNames, ShownOperation, Selection.Message)),
        requests => requests.Clients.Length + (requests.Flow?.Arrows.Length ?? 0));

    internal RingClientNames ClientNames => new(OwnOperations, Stage?.ClientNames, Stage is { HasSingleUser: true });

    /// <summary>The requests that the viewer sent.</summary>
    public ImmutableHashSet<OperationId> OwnOperations { get; init; } = [];

    /// <summary>True if the view shares the window with several others, so that its summary must be brief.</summary>
    public bool IsCompact { get; init; }

    /// <summary>The key that all views show.</summary>
    public Key? Key => Selection.Key ?? DefaultKey;

    /// <summary>Whether client requests can be sent. False for a scenario preview.</summary>
    public bool CanSendRequests { get; init; } = true;

    /// <summary>The reason that link and disk faults are disabled, or null if they are allowed.</summary>
    public string? FaultsDisabledReason { get; init; }

    /// <summary>The reason that nodes cannot be crashed, paused or restarted, or null if they can.</summary>
    public string? ProcessControlDisabledReason { get; init; }

    /// <summary>The causal contexts that the user has received, or null if contexts are not tracked.</summary>
    public CausalContextCache? Contexts { get; init; }

    /// <summary>The ring after the staged change. Null if nothing is staged or the cursor is in the past.</summary>
    public HashRing? StagedRing { get; init; }

    /// <summary>The reason that writes are disabled, or null if they are allowed.</summary>
    public string? WritesDisabledReason { get; init; }

    /// <summary>The reason that node commands are disabled, or null if they are allowed.</summary>
    public string? CommandsDisabledReason { get; init; }

    public bool IsOnStage => Stage is not null;

    public ClusterSnapshot Snapshot => State.Snapshot;

    /// <summary>The cluster's options at the cursor.</summary>
    public NodeOptions Options => Session.OptionsAt(Cursor);

    public long Cursor => State.Cursor;

    public long Head => State.Head;

    public Instant Now => State.Now;

    /// <summary>The time at which a write takes effect. A simulation forks, but a real cluster cannot rewind.</summary>
    internal Instant WriteTime => Session.Mode == SessionMode.Live ? Session.Now : Now;

    public bool CanApplyActions => ActionsDisabledReason is null;

    public bool CanWrite => WritesDisabledReason is null;

    /// <summary>True for a live cluster; false for a simulation or recording.</summary>
    public bool IsLive => Session.Mode == SessionMode.Live;

    /// <summary>Whether the log comes from real nodes, whose messages are inferred from their events.</summary>
    public bool HasInferredMessages => IsLive || RecordedSession.FindRecording(Session) is not null;

    public ImmutableArray<NodeId> GetPreferenceList(Key key) =>
        Session.PlacementAt(Cursor).Current.PreferenceListOf(key, Options.Quorum.N);

    public bool WouldFork => State.WouldFork(Session);

    private OperationId? ShownOperation => Selection.Operation ?? DefaultOperation;

    /// <summary>Returns a projection's immutable state at the cursor.</summary>
    /// <param name="subject">What the projection depends on, apart from the log.</param>
    /// <param name="countParts">Counts the state's items, to estimate its size.</param>
    internal T Project<T>(IncrementalLogProjection<T> projection, object subject, Func<T, long> countParts) =>
        Shared.Get(
            (subject, Cursor),
            () => Shared.Read(projection, subject, projection.CreateEmptyCopy, one => one.GetStateAt(Session, Cursor)),
            countParts);
}

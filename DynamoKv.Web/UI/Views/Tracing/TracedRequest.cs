namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Collects what the event log says about one client request, from its arrival to the last replica.</summary>
internal sealed class TracedRequest(ClientRequest request)
{
    private readonly List<MessageView> _sent = [];
    private readonly HashSet<Instant> _expirations = [];
    private Instant? _coordinatedSince;
    private bool _hasEntryCrashed;

    public ClientRequest Request { get; } = request;

    /// <summary>The client's name in the log, or null if the client is unnamed.</summary>
    public string? Client { get; set; }

    /// <summary>The event at which a named client sent the request, or null if the log has none.</summary>
    public LogEntry? Asked { get; init; }

    /// <summary>Caches the checker's verdict on a completed read. The write is null if the read is not stale.</summary>
    public (bool IsChecked, ClientRequest? Write) Missed { get; set; }

    /// <summary>The hints that fallback nodes stored for the request.</summary>
    public List<TracedHint> Hints { get; } = [];

    /// <summary>The membership epochs with which the coordinator contacted replicas, in order.</summary>
    public List<long> RingEpochs { get; } = [];

    /// <summary>The log entries of the request, starting with its arrival.</summary>
    public List<LogEntry> Entries { get; } = [];

    public bool HasEnded => Response is not null || IsAbandoned;

    /// <summary>True once the nodes have stopped waiting for a quorum. They continue after the client leaves.</summary>
    public bool HasEndedOnNodes => (Decision ?? Response ?? LostResponse) is not null || _hasEntryCrashed;

    /// <summary>Caches the state of the cluster when the request arrived.</summary>
    public ClusterSnapshot? InitialSnapshot { get; set; }

    public NodeId? Coordinator { get; private set; }

    /// <summary>Caches the coordinator's state when it chose the replicas.</summary>
    public NodeView? CoordinatorView { get; set; }

    /// <summary>The number of the event at which the coordinator chose the replicas.</summary>
    public long CoordinatedAt { get; private set; }

    /// <summary>The nodes that the coordinator chose first. Each has one slot in the quorum meter.</summary>
    public ImmutableArray<NodeId> Chosen { get; private set; } = [];

    /// <summary>The fallback nodes that received the write, in order, each with the replica it replaces.</summary>
    public List<FallbackReplica> Fallbacks { get; } = [];

    public int Required { get; private set; }

    /// <summary>True during a get, and during the read that precedes some puts and deletes.</summary>
    public bool IsReading { get; private set; } = request
        is ClientRequest.Get or ClientRequest.Delete { Context: null } or ClientRequest.Put { OnlyIfAbsent: true };

    /// <summary>The responses that the coordinator has counted, in order of arrival.</summary>
    public List<TraceEvent.AnswerCounted> Answers { get; } = [];

    /// <summary>The versions that each replica returned. Null means that they matched the coordinator's.</summary>
    public Dictionary<NodeId, SiblingSet?> Returned { get; } = [];

    /// <summary>Caches the versions that the coordinator held when the read started.</summary>
    public SiblingSet? CoordinatorVersions { get; set; }

    public List<MessageView> LostMessages { get; } = [];

    /// <summary>The coordinator's decision, which may not have reached the client yet.</summary>
    public ClientResponse? Decision { get; private set; }

    /// <summary>The response that the client received.</summary>
    public ClientResponse? Response { get; private set; }

    /// <summary>The response that the entry node sent, if the client never received it.</summary>
    public ClientResponse? LostResponse { get; private set; }

    /// <summary>The time at which the value of a successful put expires, or null if it has no TTL.</summary>
    public Instant? WrittenValueExpiresAt =>
        ((Response ?? LostResponse) as ClientResponse.Stored)?.NewVersion?.ExpiresAt;

    /// <summary>True if the client stopped waiting, or lost its connection or the response.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>True once the coordinator's timeout has passed, whether or not the quorum was reached before.</summary>
    public bool IsPastTimeout { get; private set; }

    /// <summary>Returns the operation of an event that <see cref="Apply"/> uses, or null for other events.</summary>
    public static OperationId? GetOperation(TraceEvent what) => what switch
    {
        WorldEvent.MessageSent sent => sent.Message.About,
        TraceEvent.Coordinating coordinating => coordinating.Operation,
        TraceEvent.AnswerCounted counted => counted.Operation,
        WorldEvent.MessageSeen seen => seen.Operation,
        TraceEvent.VersionsStored stored => stored.Operation,
        TraceEvent.HintKept kept => kept.Operation,
        TraceEvent.FallbackAsked asked => asked.Operation,
        TraceEvent.OperationSettled settled => settled.Response.Operation,
        TraceEvent.ClientAnswered answered => answered.Response.Operation,
        WorldEvent.ClientHeard heard => heard.Operation,
        WorldEvent.ClientLeft left => left.Operation,
        _ => null,
    };

    public void Apply(LogEntry entry)
    {
        Entries.Add(entry);
        _expirations.UnionWith(
            GetVersions(entry.What).Siblings.Select(version => version.ExpiresAt).OfType<Instant>());
        switch (entry.What)
        {
            case WorldEvent.MessageDropped dropped:
                LostMessages.AddRange(_sent.Where(sent => sent.Number == dropped.Number));
                break;
            case TraceEvent.Coordinating coordinating:
                (Coordinator, CoordinatedAt, CoordinatorView) = (entry.Node, entry.Number, null);
                (_coordinatedSince, IsPastTimeout) = (entry.At, false);
                (Chosen, Required) = (coordinating.Replicas, coordinating.Required);
                break;
            case TraceEvent.AnswerCounted counted:
                // A retry on a newer ring counts the same replicas again.
                Answers.RemoveAll(earlier => earlier.Replica == counted.Replica);
                Answers.Add(counted);
                Required = counted.Required;
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated }:
                StartWriting();
                break;
            case TraceEvent.HintKept kept when entry.Node is { } holder && Request is not ClientRequest.Get:
                StartWriting();
                AddFallback(holder, kept.Target);
                if (!Hints.Exists(hint => (hint.Holder, hint.Target) == (holder, kept.Target)))
                {
                    Hints.Add(new TracedHint(kept.Key, holder, kept.Target, entry.HappenedAt));
                }

                break;
            case TraceEvent.FallbackAsked asked:
                AddFallback(asked.Holder, asked.Intended);
                break;
            case WorldEvent.MessageSent sent:
                RecordMessage(
                    new MessageView(sent.Number, sent.Sender, sent.Receiver, sent.Message, entry.At, sent.ArrivesAt));
                break;
            case TraceEvent.OperationSettled settled:
                Decision ??= settled.Response;
                break;
            case TraceEvent.ClientAnswered lost when IsAbandoned || lost.IsDropped:
                (IsAbandoned, LostResponse) = (true, lost.Response);
                break;
            case TraceEvent.ClientAnswered answered:
                Response = answered.Response;
                break;
            case WorldEvent.ClientLeft:
                // The entry node logs its response before it is known whether the response arrives.
                (IsAbandoned, LostResponse, Response, Missed) = (true, Response ?? LostResponse, null, default);
                break;
        }
    }

    public bool HasMessage(long number) => Entries.Exists(entry =>
        ((entry.What as WorldEvent.MessageSent)?.Number ?? (entry.What as WorldEvent.MessageSeen)?.Number) == number)
        || Hints.Exists(hint => hint.Attempt?.Number == number);

    public bool HasSentGetTo(NodeId node) => Entries.Exists(entry =>
        entry.What is WorldEvent.MessageSent { Message: Message.ReplicaGet } sent && sent.Receiver == node);

    /// <summary>Counts the TTLs that have ended. Cached pictures need this, because no event marks the end.</summary>
    public int CountExpirations(Instant now) => _expirations.Count(time => time <= now);

    /// <summary>Records a crash of the entry node, which breaks the client's connection.</summary>
    public void Abandon() => (IsAbandoned, _hasEntryCrashed) = (Response is null, true);

    /// <summary>Records the time. Returns true only for the first call after the timeout has passed.</summary>
    public bool TryExpire(Instant now, TimeSpan defaultTimeout)
    {
        var timeout = Request.Options.Timeout ?? defaultTimeout;
        var expires = !IsPastTimeout && _coordinatedSince is { } since && now - since >= timeout;
        IsPastTimeout |= expires;
        return expires;
    }

    private static SiblingSet GetVersions(TraceEvent what) => what switch
    {
        TraceEvent.VersionsStored stored => stored.Versions,
        TraceEvent.ClientAnswered { Response: ClientResponse.Read read } => read.Versions,
        TraceEvent.ClientAnswered { Response: ClientResponse.Stored write } => write.Versions,
        WorldEvent.MessageSent { Message: Message.ReplicaGetAnswered answered } => answered.Versions,
        _ => SiblingSet.Empty,
    };

    private void RecordMessage(MessageView sent)
    {
        (sent.ArrivesAt is null ? LostMessages : _sent).Add(sent);
        var epoch = (sent.Message as Message.ReplicaPut)?.RingEpoch ?? (sent.Message as Message.ReplicaGet)?.RingEpoch;
        if (epoch is { } used && !RingEpochs.Contains(used))
        {
            RingEpochs.Add(used);
        }

        switch (sent.Message)
        {
            case Message.ReplicaGetAnswered answered:
                Returned[sent.Sender] = answered.Versions;
                break;
            case Message.ReplicaGetMatched:
                Returned[sent.Sender] = null;
                break;
            case Message.ReplicaPut { IntendedFor: { } intended }:
                AddFallback(sent.Receiver, intended);
                break;
            case Message.BulkPut { IntendedFor: { } intended }:
                AddFallback(sent.Receiver, intended);
                break;
        }
    }

    private void StartWriting()
    {
        if (IsReading)
        {
            IsReading = false;
            Answers.Clear();
        }
    }

    private void AddFallback(NodeId holder, NodeId intended)
    {
        if (!Fallbacks.Exists(known => known.Holder == holder))
        {
            Fallbacks.Add(new FallbackReplica(holder, intended));
        }
    }
}

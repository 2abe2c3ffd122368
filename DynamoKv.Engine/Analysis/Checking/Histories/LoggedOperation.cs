namespace DynamoKv.Engine.Checking.Histories;

/// <summary>Collects the events of one client operation and converts them to a history row.</summary>
internal sealed class LoggedOperation(int number, ClientRequest request, Instant receivedAt, long line)
{
    private ImmutableArray<Dot> _dots = [];
    private Instant? _responseReceivedAt;

    public ClientRequest Request => request;

    /// <summary>The client that issued the operation, or null if unknown.</summary>
    public HistoryClient? Client { get; init; }

    public ClientResponse? Response { get; private set; }

    /// <summary>The causal past with which the coordinator stored the write, or null if unknown.</summary>
    public VectorClock? CausalPast { get; private set; }

    /// <inheritdoc cref="HistoryRow.Unread"/>
    public ImmutableArray<Dot> Unread { get; set; } = [];

    public bool MayHaveWritten(Sibling version) => request is ClientRequest.Put put
        ? !version.IsTombstone && version.Value.Span.SequenceEqual(put.Content.Value.Span)
        : request is ClientRequest.Delete && version.IsTombstone;

    public void RecordStoredVersion(Sibling version)
    {
        if (!_dots.Contains(version.Dot))
        {
            _dots = _dots.Add(version.Dot);
        }

        CausalPast = CausalPast is null ? version.Past : CausalPast.Merge(version.Past);
    }

    public void RecordResponseSent(ClientResponse response, Instant at, long endLine)
    {
        if (Response is null)
        {
            (Response, ResponseSentAt, EndLine) = (response, at, endLine);
        }
    }

    public void RecordResponseReceived(Instant at, long line) => (_responseReceivedAt, EndLine) = (at, line);

    /// <summary>The time at which the response was sent, or null if it was not sent.</summary>
    public Instant? ResponseSentAt { get; private set; }

    public long EndLine { get; private set; }

    // If the client never received the response, a successful operation is recorded as having an unknown outcome.
    private bool IsResponseUndelivered => Client is { LogsResponseArrival: true } && _responseReceivedAt is null;

    private ClientResponse? DeliveredResponse => IsResponseUndelivered ? null : Response;

    /// <summary>Creates the history row, treating the key as a register.</summary>
    /// <param name="abandoned">The operations whose clients stopped waiting, and why and when they did.</param>
    public HistoryRow ToRow(HistoryReaderOptions options, Dictionary<OperationId, (FailureCause Cause, Instant At)> abandoned)
    {
        var isAbandoned = abandoned.TryGetValue(request.Operation, out var left);
        var kind = GetKind();
        var dots = GetDots();
        return new HistoryRow
        {
            Number = number,
            Process = GetProcess(Client?.Process),
            Operation = request.Operation.ToString(),
            Intent = Client?.Intent,
            Kind = kind,
            RequestedKind = request is ClientRequest.Delete && Response is ClientResponse.NothingToDelete ? HistoryKind.Delete : null,
            Key = request.Key,
            Invoked = Client?.Invoked ?? receivedAt,
            Intended = Client?.Intended,
            Returned = IsResponseUndelivered ? null : _responseReceivedAt ?? ResponseSentAt,
            AbandonedAt = isAbandoned ? left.At : null,
            Outcome = GetOutcome(Response) is var outcome && IsResponseUndelivered && outcome == HistoryOutcome.Ok ? HistoryOutcome.Info : outcome,
            FailureCause = isAbandoned ? left.Cause : FailureClassifier.Classify(Response),
            IsRefused = DeliveredResponse
                is ClientResponse.Overloaded or ClientResponse.QuorumMissed { MayBeSeen: false }
                or ClientResponse.Refused { Code: RejectionCode.NotInCluster },
            BeginLine = line,
            EndLine = IsResponseUndelivered ? 0 : EndLine,
            TieBreak = TieBreak.FromEvents(Client?.SentLine ?? line, EndLine),
            Unread = Unread,
            Written = kind == HistoryKind.Read ? null : new HistoryValue(GetPutLabel(), dots.IsEmpty ? null : dots[0]),
            OtherDots = kind == HistoryKind.Read || dots.Length < 2 ? [] : dots[1..],
            Seen = DeliveredResponse is ClientResponse.Read read
                ? ImmutableArray.CreateRange(read.Versions.Siblings, ToValue)
                : [],
            Context = kind == HistoryKind.Read ? GetReadContext(options.Mode) : GetWriteContext(options.Mode),
        };
    }

    /// <summary>Returns null for external callers, whose requests do not form a session.</summary>
    public static string? GetProcess(string? client) => client == WorldEvent.OfClient.ExternalCaller ? null : client;

    // A delete that found no value is recorded as an empty read.
    private HistoryKind GetKind() => (request, Response) switch
    {
        (ClientRequest.Get, _) or (_, ClientResponse.NothingToDelete) => HistoryKind.Read,
        (ClientRequest.Delete, _) => HistoryKind.Delete,
        _ => HistoryKind.Write,
    };

    private HistoryOutcome GetOutcome(ClientResponse? response) => response switch
    {
        null => HistoryOutcome.Info,
        ClientResponse.Read or ClientResponse.Stored or ClientResponse.NothingToDelete => HistoryOutcome.Ok,
        ClientResponse.QuorumMissed { MayBeSeen: true } or ClientResponse.TimedOut when request is not ClientRequest.Get => HistoryOutcome.Info,
        _ => HistoryOutcome.Fail,
    };

    // If a write has several dots, the dot that was returned to the client comes first.
    private ImmutableArray<Dot> GetDots() => Response is ClientResponse.Stored stored && _dots.IndexOf(stored.Dot) != 0
        ? _dots.Remove(stored.Dot).Insert(0, stored.Dot)
        : _dots;

    private string? GetPutLabel() =>
        request is ClientRequest.Put put ? HistoryValueLabel.Create(put.Content.Value) : null;

    private VectorClock? GetReadContext(VersionMode mode) => DeliveredResponse switch
    {
        _ when mode == VersionMode.LastWriteWins => null,
        ClientResponse.Read read => read.Context.Clock,
        ClientResponse.NothingToDelete nothing => nothing.Context.Clock,
        _ => null,
    };

    private VectorClock? GetWriteContext(VersionMode mode)
    {
        var past = CausalPast ?? (Response as ClientResponse.Stored)?.NewVersion?.Past;
        return mode switch
        {
            VersionMode.LastWriteWins => RequestContext,
            VersionMode.VectorClock => RequestContext ?? past,
            _ => past ?? RequestContext,
        };
    }

    public VectorClock? RequestContext => request switch
    {
        ClientRequest.Put put => put.Context?.Clock,
        ClientRequest.Delete delete => delete.Context?.Clock,
        _ => null,
    };

    private static HistoryValue ToValue(Sibling sibling) =>
        new(sibling.IsTombstone ? null : HistoryValueLabel.Create(sibling.Value), sibling.Dot);
}

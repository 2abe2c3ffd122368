using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>
/// Builds the history of a real run with the simulator's history reader. Requests, times and results come from the
/// clients, so a lost trace or a faulty HTTP layer cannot hide what a client saw. The traces add only what a client
/// cannot know: the dot, causal past and siblings of a write, the cause of a failure, and the fate of a request whose
/// response was lost.
/// </summary>
internal static class ObservedHistory
{
    public static History Build(
        IEnumerable<TracedAttempt> attempts, TracedOperationIndex traced, HistoryReaderOptions options) =>
        HistoryReader.Read(attempts.SelectMany(attempt => DescribeAttempt(attempt, traced)), options);

    /// <summary>Returns the clients' names, and their attempts as a simulation records them.</summary>
    public static (ImmutableArray<string> Names, ImmutableArray<ClientRecord> Records) ToClientRecords(
        IEnumerable<TracedAttempt> attempts)
    {
        var (clients, intents) = (new OrderedDictionary<string, int>(), new Dictionary<string, long>());
        var records = ImmutableArray.CreateBuilder<ClientRecord>();
        foreach (var (attempt, operation) in attempts.Where(one => one.Observed.Loss != ClientLoss.LineFull))
        {
            clients.TryAdd(attempt.Client, clients.Count);
            intents.TryAdd(attempt.Intent, intents.Count + 1);
            records.Add(new ClientRecord
            {
                Client = clients[attempt.Client],
                Intent = intents[attempt.Intent],
                Attempt = attempt.Attempt,
                Operation = operation,
                Kind = attempt.Request.Kind,
                Key = attempt.Request.Key,
                Element = attempt.Element,
                Intended = attempt.Intended,
                Invoked = attempt.Invoked,
            });
        }

        return ([.. clients.Keys], records.ToImmutable());
    }

    // The entries are only input for the reader. Their numbers are the log lines that verdicts refer to.
    private static IEnumerable<LogEntry> DescribeAttempt(TracedAttempt attempt, TracedOperationIndex traced)
    {
        if (attempt is not (var observed, { } operation)
            || traced.Find(operation, typeof(WorldEvent.ClientAsked)) is not { } asked)
        {
            yield break;
        }

        yield return asked;
        if (observed.MayHaveArrived || observed.Response is not null)
        {
            var entered = traced.Find(operation, typeof(TraceEvent.RequestEntered)) ?? asked;
            var request = observed.Request with { Operation = operation };
            yield return entered with { What = new TraceEvent.RequestEntered(request) };
            foreach (var version in traced.TakeCreatedVersions(attempt))
            {
                var row = SiblingSet.Of([version]);
                var stored = new TraceEvent.VersionsStored(operation, request.Key, row, StoreReason.Coordinated);
                yield return entered with { Node = version.Dot.Actor.Node, What = stored };
            }

            var answered = traced.Find(operation, typeof(TraceEvent.ClientAnswered));
            if (observed.Response is { } response)
            {
                var sent = (answered?.What as TraceEvent.ClientAnswered)?.Response;
                yield return entered with { What = new TraceEvent.ClientAnswered(ToResponse(request, response, sent)) };
            }
            else if (answered is not null)
            {
                yield return answered;
            }
        }

        var endEvent = observed.Returned is null ? typeof(WorldEvent.ClientLeft) : typeof(WorldEvent.ClientHeard);
        if (traced.Find(operation, endEvent) is { } end)
        {
            // These tell the reader whether a node that did not accept the request was down or overloaded.
            foreach (var change in traced.ListCrashesAndRestarts(operation.Entry, end.At))
            {
                yield return change;
            }

            yield return end;
        }
    }

    // Fills in only the parts of a response that a history contains.
    private static ClientResponse ToResponse(ClientRequest request, ObservedResponse response, ClientResponse? sent)
    {
        var (operation, none) = (request.Operation, Participation.None);
        var node = response.Coordinator ?? operation.Entry;
        var context = response.Context ?? new CausalContext(VectorClock.Empty, node);
        var stored = sent as ClientResponse.Stored;
        return response switch
        {
            { Outcome: not ClientOutcome.Done }
                when sent is not null && ClientOutcomeClassifier.Classify(sent) == response.Outcome => sent,
            { Outcome: ClientOutcome.NotDone } =>
                new ClientResponse.Refused(operation, node, none, response.Error ?? ""),
            { Outcome: ClientOutcome.Done, IsNothingToDelete: true } =>
                new ClientResponse.NothingToDelete(operation, node, none, context),
            { Outcome: ClientOutcome.Done } when request is ClientRequest.Get => new ClientResponse.Read(
                operation, node, none, SiblingSet.Of(response.Versions.Select(ToSibling)), context, Repaired: []),
            { Outcome: ClientOutcome.Done, Written: { } dot } => new ClientResponse.Written(
                operation, node, none, stored?.Dot == dot ? stored.Versions : SiblingSet.Empty, dot),
            _ => new ClientResponse.TimedOut(operation, node, none, request.Kind, TimeSpan.Zero),
        };
    }

    private static Sibling ToSibling(ObservedVersion version) =>
        new(version.Dot, VectorClock.Empty, version.Value, WriteContent.TextContentType, default, version.IsTombstone);
}

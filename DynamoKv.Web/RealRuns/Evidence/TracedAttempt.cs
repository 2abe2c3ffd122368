using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>A client's attempt, linked to its operation in the nodes' traces.</summary>
/// <param name="Operation">
/// The ID in the traces, or an unused ID if no trace has the request. Null if the client sent nothing.
/// </param>
internal sealed record TracedAttempt(ObservedAttempt Observed, OperationId? Operation)
{
    /// <summary>Links every attempt to its operation, and returns the attempts in the order of their start.</summary>
    /// <remarks>
    /// A response names its operation. An attempt without a response is linked to the first identical request that
    /// its node received afterward and that no other attempt accounts for. If identical attempts compete, the earliest
    /// one gets the request, which assumes the least about when the operation took effect.
    /// </remarks>
    public static ImmutableArray<TracedAttempt> Match(
        IReadOnlyList<ObservedAttempt> attempts, IEnumerable<MemberTraceEvent> events)
    {
        var knownIds = attempts.Select(attempt => attempt.Response?.Operation).OfType<OperationId>().ToHashSet();
        var unanswered = events.Where(one => one.Event is TraceEvent.RequestEntered)
            .Select(one => (one.Node, one.At, ((TraceEvent.RequestEntered)one.Event).Request))
            .Where(one => !knownIds.Contains(one.Request.Operation))
            .GroupBy(one => (one.Node, one.Request.Key), one => (one.At, one.Request))
            .ToDictionary(group => group.Key, group => group.ToList());
        knownIds.UnionWith(unanswered.Values.SelectMany(requests => requests, (_, one) => one.Request.Operation));
        var lastNumber = 0L;
        return [.. attempts.OrderBy(attempt => attempt.Invoked).Select(attempt => new TracedAttempt(
            attempt,
            attempt.Entry is not { } entry ? null
                : attempt.Response?.Operation ?? TakeRequest(attempt, entry) ?? CreateUnusedId(entry)))];

        OperationId CreateUnusedId(NodeId entry)
        {
            while (knownIds.Contains(new OperationId(entry, ++lastNumber)))
            {
            }

            return new OperationId(entry, lastNumber);
        }

        OperationId? TakeRequest(ObservedAttempt attempt, NodeId entry)
        {
            if (attempt is not { MayHaveArrived: true, Response: null }
                || !unanswered.TryGetValue((entry, attempt.Request.Key), out var requests))
            {
                return null;
            }

            var index = requests.FindIndex(one => one.At >= attempt.Invoked && AreSame(one.Request, attempt.Request));
            if (index < 0)
            {
                return null;
            }

            var operation = requests[index].Request.Operation;
            requests.RemoveAt(index);
            return operation;
        }
    }

    /// <summary>Returns the unnumbered events that a simulated client logs for an attempt.</summary>
    public IEnumerable<LogEntry> GetClientEvents()
    {
        var (client, intent, request) = (Observed.Client, Observed.Intent, Observed.Request);
        if (Operation is { } operation)
        {
            yield return CreateEntry(Observed.Invoked, new WorldEvent.ClientAsked(
                client, intent, operation, request.Kind, request.Key, Observed.Attempt, Observed.Intended));
            if (Observed.Returned is { } returned)
            {
                yield return CreateEntry(
                    returned, new WorldEvent.ClientHeard(client, intent, operation, Observed.Outcome));
                yield break;
            }
        }

        if (Observed.Loss is { } loss)
        {
            yield return CreateEntry(
                Observed.Abandoned ?? Observed.Invoked, new WorldEvent.ClientLeft(client, intent, Operation, loss));
        }
    }

    private static LogEntry CreateEntry(Instant at, WorldEvent what) => new(0, at, Node: null, Cause: 0, what);

    private static bool AreSame(ClientRequest traced, ClientRequest sent) => (traced, sent) switch
    {
        (ClientRequest.Put one, ClientRequest.Put other) => Equals(one.Context?.Clock, other.Context?.Clock)
            && one.Content.Value.Span.SequenceEqual(other.Content.Value.Span),
        (ClientRequest.Delete one, ClientRequest.Delete other) => Equals(one.Context?.Clock, other.Context?.Clock),
        _ => traced.Kind == sent.Kind,
    };
}

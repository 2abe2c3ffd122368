using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting.Recording;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Engine.Hunting.Stories.StoryText;

namespace DynamoKv.Engine.Hunting.Stories;

/// <summary>Describes a client's request and its outcome.</summary>
internal sealed class RequestStory(ScenarioFile file)
{
    private readonly bool _usesSets = file.Workload is { } workload
        && (workload.Puts == PutMode.AddToSet || workload.Script.Any(step => step.Ask is ScriptOperation.Add));

    /// <summary>Describes a request and its result in one line.</summary>
    public string DescribeWhole(RecordedRequest request) =>
        request is { Response: ClientResponse.Read read, Ended.What: not WorldEvent.ClientLeft }
            ? $"{DescribeAction(request)} and gets {DescribeRead(request, read)}."
            : $"{DescribeAction(request)}. The {GetNoun(request)} {DescribeResult(request)}.";

    public string DescribeStart(RecordedRequest request) => $"{DescribeAction(request)} and waits.";

    public string DescribeEnd(RecordedRequest request) =>
        $"{request.Client ?? "The client"}'s {GetNoun(request)}"
        + (request.Request is ClientRequest.Put put ? $" of {FormatValue(put.Content.Value)}" : "")
        + $" {DescribeResult(request)}.";

    private string DescribeAction(RecordedRequest request)
    {
        var key = Quote(request.Key);
        var action = (request.Kind, request.Request) switch
        {
            _ when request.Attempt > 1 => $"retries the {GetNoun(request)}",
            (OperationKind.Get, _) => $"reads {key}",
            (OperationKind.Delete, _) => $"deletes {key}",
            (_, ClientRequest.Put put) => $"writes {FormatValue(put.Content.Value)} to {key}",
            _ => $"writes to {key}",
        };
        return $"{request.Client ?? "A client"} {action}{(request.Operation is { } sent ? $" via {sent.Entry}" : "")}"
            + (request.Request is ClientRequest.Put { OnlyIfAbsent: true } ? " (only if the key is absent)" : "");
    }

    private string DescribeResult(RecordedRequest request) => (request.Ended?.What, request.Response) switch
    {
        (WorldEvent.ClientLeft left, _) => left.Reason switch
        {
            ClientLoss.WaitedTooLong => $"gets no response, and the client gives up{DescribeWait(request)}",
            ClientLoss.ConnectionBroken => "gets no response, because the connection breaks",
            ClientLoss.NobodyUp => "fails, because no node is up",
            _ => "is rejected, because the node is down or overloaded",
        },
        (null, _) or (_, null) => "never gets a response",
        (_, ClientResponse.Read read) => $"returns {DescribeRead(request, read)}",
        (_, ClientResponse.Stored stored) =>
            $"is acknowledged by {ListReplicas(stored.Replicas)}{DescribeWait(request)}"
                + $"{DescribeBuffering(request, stored)}{DescribeConflict(stored)}",
        (_, ClientResponse.NothingToDelete nothing) => $"finds nothing to delete on {ListReplicas(nothing.Replicas)}",
        (_, ClientResponse.AlreadyExists) => "is rejected, because the key has a value",
        (_, ClientResponse.Changed) => "is rejected, because the value has changed",
        (_, ClientResponse.TooManySiblings) => "is rejected, because the key has too many siblings",
        (_, ClientResponse.QuorumMissed missed) => $"fails{DescribeWait(request)}{DescribeShortfall(missed.Replicas)}",
        (_, ClientResponse.TimedOut { Replicas.Required: 0 } late) =>
            $"is forwarded to {late.Coordinator}, which does not respond, and times out{DescribeWait(request)}",
        (_, ClientResponse.TimedOut late) => $"times out{DescribeWait(request)}{DescribeShortfall(late.Replicas)}",
        (_, ClientResponse.Refused refused) => $"is rejected: {refused.Reason.TrimEnd('.')}",
        _ => "is rejected, because the node is overloaded",
    };

    private string DescribeRead(RecordedRequest request, ClientResponse.Read read)
    {
        string[] values = [.. GetLiveValues(read.Versions.Siblings)];
        var result = values.Length == 0 ? "no value" : values.Length == 1 ? values[0] : $"the siblings {List(values)}";
        return $"{result} from {ListReplicas(read.Replicas)}{DescribeWait(request)}";
    }

    private string DescribeConflict(ClientResponse.Stored stored) =>
        List(GetLiveValues(stored.Versions.Siblings.Where(sibling => sibling.Dot != stored.Dot))) switch
        {
            "" => "",
            var kept when stored.NewVersion is null => $". However, {kept} has a later timestamp and wins",
            var kept => $". Its context does not cover {kept}, so the values become siblings",
        };

    private static string DescribeBuffering(RecordedRequest request, ClientResponse.Stored stored) =>
        stored.Replicas.Succeeded.All(request.BufferedOn.Contains) ? ", but so far it is only in memory" : "";

    // A wait is mentioned only if it is long enough to matter, or if the assertion is about latency.
    private string DescribeWait(RecordedRequest request)
    {
        var wait = request.Ended!.At - request.Sent.At;
        return wait >= FailureStory.LongWait || file.Assertions is [Assertion.Latency]
            ? $" after {DurationText.Exact(wait)}"
            : "";
    }

    private static string DescribeShortfall(Participation replicas) => replicas switch
    {
        { Required: 0 } => "",
        { LacksOwn: true } => ", because too few primary replicas respond",
        { Succeeded.IsEmpty: true, Failed.IsEmpty: false } => $", because of an error on {List(replicas.Failed)}",
        { Succeeded.IsEmpty: true } => ", because too few replicas are reachable",
        _ => $", because it needs {replicas.Required} replicas and succeeds only on {ListReplicas(replicas)}",
    };

    private static string ListReplicas(Participation replicas) => List(replicas.Succeeded.Sort().Select(node =>
        replicas.Hinted.Where(fallback => fallback.Holder == node)
            .Select(fallback => $"{node} (a fallback for {fallback.Intended})")
            .FirstOrDefault(node.Value)));

    private IEnumerable<string> GetLiveValues(IEnumerable<Sibling> siblings) =>
        siblings.Where(sibling => !sibling.IsTombstone).Select(sibling => FormatValue(sibling.Value));

    private string FormatValue(ReadOnlyMemory<byte> value) => _usesSets
        ? $"{{{List(ClientSet.ElementsOf(value))}}}"
        : $"'{HistoryValueLabel.Create(value)}'";

    private static string GetNoun(RecordedRequest request) =>
        request.Kind switch { OperationKind.Get => "read", OperationKind.Put => "write", _ => "delete" };
}

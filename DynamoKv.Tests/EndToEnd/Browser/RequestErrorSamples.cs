using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Browser;

/// <summary>The errors of failed gets and puts as the server words them, with their troubleshooting sections.</summary>
internal static class RequestErrorSamples
{
    private const string TimesOut = "a-get-or-put-times-out";
    private const string TooFewReplicas = "a-get-or-put-finds-too-few-replicas";
    private const string Refused = "a-node-refuses-a-get-or-put";

    private static readonly NodeId A = new("node-1");
    private static readonly NodeId B = new("node-2");
    private static readonly NodeId C = new("node-3");
    private static readonly Participation OneOfTwo = new([A, B, C], [A], [], [B, C], 2);
    private static readonly Participation RefusedByTwo = new([A, B, C], [A], [B, C], [], 2);
    private static readonly CausalContext Context = new(VectorClock.Empty, null);

    public static IEnumerable<(string Error, string Section)> All =>
    [
        .. GetTimeouts().Select(error => (error, TimesOut)),
        .. GetMissedQuorums().Select(response => (Describe(response), TooFewReplicas)),
        .. GetRefusals().Select(response => (Describe(response), Refused)),
        .. GetHostRefusals().Select(error => (error, Refused)),
        (PreconditionMessages.ForHeaders.StaleTag, Refused),
    ];

    private static string Describe(ClientResponse response) => FailedResponses.Describe(response).Error;

    private static IEnumerable<string> GetTimeouts() =>
        from kind in (OperationKind[])[OperationKind.Get, OperationKind.Put]
        let timeout = Describe(new ClientResponse.TimedOut(default, A, OneOfTwo, kind, TimeSpan.FromSeconds(1)))
        from detail in (string[])["", FailedResponses.DescribeReplicaResponses(OneOfTwo, hasTimedOut: true)]
        select $"{timeout} {detail}";

    private static ClientResponse[] GetMissedQuorums() =>
    [
        Miss(OperationKind.Put, OneOfTwo),
        Miss(OperationKind.Get, RefusedByTwo),
        Miss(OperationKind.Get, RefusedByTwo) with { IsKeyWithheld = true },
        Miss(OperationKind.Put, Participation.None),
        Miss(OperationKind.Put, Participation.NotAsked([A], 2)),
        Miss(OperationKind.Get, new Participation([A, B], [A, B], [], [], 2).WithHinted([new(B, C)])),
        Miss(OperationKind.Put, new([A, B, C], [], [], [B, C], 2)),
        Miss(OperationKind.Put, new([A, B, C], [A, B], [], [C], 2)),
        Miss(OperationKind.Get, new([A, B, C], [], [], [A, B, C], 1)),
    ];

    private static ClientResponse[] GetRefusals() =>
    [
        new ClientResponse.AlreadyExists(default, A, Participation.None, Context),
        new ClientResponse.Changed(default, A, Participation.None, Context),
        new ClientResponse.TooManySiblings(default, A, Participation.None, 100, 100, Context),
        new ClientResponse.Overloaded(default, A, Participation.None, 1_000),
        Miss(OperationKind.Put, RefusedByTwo) with { IsDiskFull = true },
        Miss(OperationKind.Delete, RefusedByTwo) with { IsDiskFull = true },
        RejectionText.NotInCluster(default, A, Participation.None),
        RejectionText.RingMismatch(default, A, B, Participation.None),
        Refuse(Coordinator.ForeignContextMessage),
    ];

    private static IEnumerable<string> GetHostRefusals()
    {
        var inbox = new NodeInbox(A, new NodeHostOptions(), TimeProvider.System);
        yield return inbox.CreateRejection().Message;
        inbox.UnavailableReason = null;
        yield return inbox.CreateRejection().Message;
        inbox.BeginStop();
        yield return inbox.CreateRejection().Message;
        yield return WorkLimiter.QueueFullMessage;
        yield return RemoteMemberClient.FormatQueueFull(B);
    }

    private static ClientResponse.QuorumMissed Miss(OperationKind kind, Participation replicas) =>
        new(default, A, replicas, kind, MayBeSeen: false);

    private static ClientResponse.Refused Refuse(string reason) => new(default, A, Participation.None, reason);
}

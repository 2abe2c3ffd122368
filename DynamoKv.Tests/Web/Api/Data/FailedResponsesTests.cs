using DynamoKv.Engine.DataApi;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests what an error says about the replicas if none of them responded.</summary>
public sealed class FailedResponsesTests
{
    private static readonly ImmutableArray<NodeId> Replicas = [new("A"), new("B"), new("C")];

    [Fact]
    public void Request_without_a_coordinator_does_not_report_a_quorum_of_one() => Assert.Equal(
        "No replica can be reached. No response from A, B, C.",
        FailedResponses.DescribeReplicaResponses(new(Replicas, [], [], Replicas, 1)));

    [Fact]
    public void Hedged_read_that_timed_out_names_the_replicas_that_it_asked() => Assert.Equal(
        "Received 0 of 2 required responses. No response from A, B.",
        FailedResponses.DescribeReplicaResponses(new(Replicas, [], [], Replicas[..2], 2), hasTimedOut: true));
}

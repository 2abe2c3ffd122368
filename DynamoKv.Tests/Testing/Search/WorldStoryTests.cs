using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests how a story describes the requests that fail.</summary>
public sealed class WorldStoryTests
{
    [Theory]
    [InlineData(nameof(ClientFaultKind.DropRequest), ", but the network drops the request.")]
    [InlineData(
        nameof(ClientFaultKind.LoseResponse), ", but the network loses the response. The write is applied anyway.")]
    [InlineData(nameof(ClientFaultKind.DelayRequest), " (the network delays the request by 2s).")]
    public void A_request_and_its_fault_share_one_line(string kind, string ending)
    {
        var fault = new ClientFault("ann", 1, Enum.Parse<ClientFaultKind>(kind), Seconds(2));

        var result = Pass(world => world.Pin("ann", "A").WriteAsync("milk"), Calm with { ClientFaults = [fault] });

        Assert.Equal($"ann writes milk to 'k' via A{ending}", Assert.Single(WorldStory.Tell(result, 24)).Text);
    }

    [Theory]
    [InlineData(true, "times out before any node stores the write.")]
    [InlineData(false, "times out. The write may take effect.")]
    public void A_write_that_times_out_may_take_effect_only_if_a_node_stored_it(bool ifAbsent, string ending)
    {
        var result = Pass(world =>
        {
            var replicas = world.ReplicasOf("k");
            world.Faults.Pause(replicas[1]);
            world.Faults.Pause(replicas[2]);
            var options = new WriteOptions { IfAbsent = ifAbsent, QuorumTimeout = TimeSpan.FromMilliseconds(10) };
            return world.Pin("ann", replicas[0]).PutAsync(KeyContext.Blind("k"), "milk", options, NoToken);
        });

        Assert.Contains(WorldStory.Tell(result, 24), line => line.Text.EndsWith(ending, StringComparison.Ordinal));
    }
}

// Tests that a real node accepts every kind of call that a fault timeline plans, with the same parameters.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Hosting.Chaos;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.RealRuns.Faults;

public sealed class NodeFaultClientTests
{
    [Fact]
    public async Task A_node_injects_and_heals_every_kind_of_fault()
    {
        var (id, cancellation) = (new NodeId("a"), TestContext.Current.CancellationToken);
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: every-kind
            until: 2s
            cluster: { nodes: [a, b, c] }
            faults:
              - { id: split, at: 1s, partition: { groups: [[a], [b], [c]] } }
              - { id: out, at: 1s, cut: { from: a, to: [b, c] } }
              - { id: in, at: 1s, cut: { from: b, to: a } }
              - { id: lossy, at: 1s, link: { to: b, delay: 250us, loss: 5%, duplicate: 1% } }
              - id: jitter
                at: 1s
                link:
                  delay:
                    dist: mixture
                    of:
                      - { weight: 0.5, dist: lognormal, median: 2ms, sigma: 1.5 }
                      - { weight: 1, dist: empirical, sample: [1ms, 2s] }
              - { id: clock, at: 1s, clock: { node: a, offset: -1.5s, drift_ppm: 200 } }
              - { id: slow, at: 1s, disk: { node: a, slow: { dist: uniform, low: 0ms, high: 1ms } } }
              - { id: full, at: 1s, disk: { node: a, full: true } }
            """);
        var calls = FaultTimeline.Resolve(file, 1).Steps.SelectMany(step => step.Calls)
            .Where(call => call.Node == id).ToList();
        await using var node = await ChaosTestNode.StartAsync(id, "--enable-chaos");
        var (address, faults) = (new Uri(node.Address), node.Services.GetRequiredService<INodeFaultInjector>());

        foreach (var call in FaultApiCall.CreateWarmUp(id).Concat(calls))
        {
            await NodeFaultClient.Shared.SendAsync(address, call, cancellation);
            var active = faults.ActiveFaults.SingleOrDefault(fault => fault.Id == call.Id);
            Assert.Equal(call.Fault?.Description, active?.Description);
        }

        Assert.Equal(16, calls.Count);
        Assert.Empty(faults.ActiveFaults);
        await Assert.ThrowsAsync<RealRunException>(
            () => NodeFaultClient.Shared.SendAsync(address, calls[^1], cancellation));
    }
}

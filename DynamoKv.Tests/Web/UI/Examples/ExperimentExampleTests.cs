using Bunit;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the answer and a cell of the table on the experiment page.</summary>
public sealed class ExperimentExampleTests : ExperimentTestBase
{
    [Fact]
    public void Every_write_can_fail_while_a_replica_is_down()
    {
        var page = RenderExperiment("""
            dynamokv: 1
            name: crash
            until: 3s
            cluster: { nodes: 3 }
            workload: { clients: auto, rate: { open: 50/s }, mix: { put: 1 } }
            faults: [ { id: crash, at: 1s, for: 1s, crash: { node: C } } ]
            repeat: 3
            sweep: { cluster.quorum.w: [2, 3] }
            """);

        Assert.StartsWith("With W = 3, 100% of writes fail", page.Summary());
        var cell = page.Find(".impact-table tr:nth-child(2) [data-metric=failed_writes] .impact-line");
        Assert.Equal("100%", cell.TextContent.Trim());
    }
}

using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Tests.Experiments.Timelines;
using DynamoKv.Web.UI.Experiments.Page.Impact;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests when the explanation of failed writes says that their unknown outcome prevented a retry.</summary>
public sealed class UnretriedWritesTests
{
    [Theory]
    [InlineData("dotnet_client", "pause", true)]
    [InlineData("timeouts", "pause", false)]
    [InlineData("dotnet_client", "crash", false)]
    public void Only_unknown_writes_of_the_client_library_are_named(string policy, string fault, bool isNamed)
    {
        var row = TimelineTests.Run($$"""
            dynamokv: 1
            name: unretried
            until: 3s
            settle: 2s
            cluster: { nodes: 3 }
            network: { latency: 1ms }
            workload:
              clients: auto
              rate: { open: 10/s, arrivals: uniform }
              mix: { put: 1 }
              retry: { max: 1, timeout: 50ms, policy: {{policy}} }
            faults: [ { id: out, at: 1050ms, for: 1s, {{fault}}: { node: all } } ]
            """).Cells[0].Impact!;

        var findings = new ImpactExplanation(row, Harm.FailedWrites).Findings;

        Assert.True(row[Harm.FailedWrites].Value > 0.5, findings);
        Assert.Equal(isNamed, findings.Contains("all of the failed writes had an unknown", StringComparison.Ordinal));
    }
}

// Tests "workload.follow_membership".
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class ClientMembershipTests
{
    private const string Load = "clients: auto, rate: { open: 50/s }";
    private const string Join = "{ id: add, at: 1s, join: { node: E } }";
    private const string Leave = "{ id: remove, at: 1s, leave: { node: B } }";

    [Theory]
    [InlineData("server_driven", "true", Join, "ABCDE")]
    [InlineData("client_driven", "true", Join, "ABCDE")]
    [InlineData("server_driven", "true", Leave, "ACD")]
    [InlineData("client_driven", "true", Leave, "ACD")]
    [InlineData("server_driven", "false", Join, "ABCD")]
    [InlineData("client_driven", "false", Join, "ABCD")]
    public void Clients_contact_the_members_that_they_know(string mode, string follows, string fault, string nodes)
    {
        using var run = Run($"{Load}, coordination: {mode}, follow_membership: {follows}", fault);

        Assert.Equal(nodes, GetContactedNodes(run, from: TimeSpan.FromSeconds(10)));
    }

    [Fact]
    public void Clients_do_not_fail_over_to_a_node_that_has_left()
    {
        using var run = Run(
            $"{Load}, follow_membership: true", $"{Leave}, {{ id: down, at: 10s, crash: {{ node: A }} }}");

        Assert.Equal("CD", GetContactedNodes(run, from: TimeSpan.FromSeconds(11)));
    }

    [Fact]
    public void A_step_can_name_a_node_that_has_left()
    {
        using var run = Run(
            "follow_membership: true, script: [{ id: r, client: a, at: 10s, via: B, get: { key: k } }]", Leave);

        Assert.Equal("B", GetContactedNodes(run, from: TimeSpan.Zero));
    }

    [Fact]
    public void Following_a_membership_that_never_changes_keeps_the_log_hash()
    {
        const string Crash = "{ id: down, at: 1s, for: 2s, crash: { node: A } }";
        using var following = Run($"{Load}, follow_membership: true", Crash);
        using var other = Run(Load, Crash);

        Assert.Equal(other.LogHash(), following.LogHash());
    }

    private static SimulationRun Run(string workload, string faults) => RunFile(
        ReadFile($"until: 13s\nsettle: 0s\ncluster: {{ nodes: 4 }}\nworkload: {{ {workload} }}\nfaults: [{faults}]"),
        isTracing: true);

    private static string GetContactedNodes(SimulationRun run, TimeSpan from) => string.Concat(run.Log
        .Where(entry => entry.At.SinceStart >= from).Select(entry => entry.What).OfType<WorldEvent.ClientAsked>()
        .Select(asked => asked.Operation.Entry.Value).Distinct().Order(StringComparer.Ordinal));
}

using DynamoKv.Web.RealRuns.Workloads;
using static DynamoKv.Tests.RealRuns.Workloads.ClientHostHarness;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>Tests which requests a real run refuses.</summary>
public sealed class WorkloadSupportTests
{
    [Theory]
    [InlineData("get: { key: k, n: 2 }", "'n'")]
    [InlineData("get: { key: k, notfound_ok: false }", "'notfound_ok'")]
    [InlineData("get: { key: k, timeout: 1500us }", "whole milliseconds")]
    [InlineData("get: { key: dynamokv-warm-up-1 }", "reserved")]
    [InlineData("delete: { key: k, r: 3 }", "'r' or 'pr'")]
    [InlineData("put: { key: k, value: v, ttl: 1500ms }", "whole seconds")]
    [InlineData("put: { key: k, value: v, metadata: m }", "'metadata'")]
    [InlineData("put: { key: k, value: v, only_if_absent: true }", "both or neither")]
    [InlineData("put: { key: k, value: v, only_if_unchanged: true }", "both or neither")]
    public void Refuses_a_request_that_the_API_cannot_express(string request, string reason)
    {
        var file = Parse($"workload: {{ script: [{{ at: 1s, id: s1, client: ann, {request} }}] }}");

        var problem = Assert.Single(WorkloadSupport.FindProblems(file));

        Assert.StartsWith("Step 's1': ", problem, StringComparison.Ordinal);
        Assert.Contains(reason, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Reports_a_problem_of_the_load_once()
    {
        var file = Parse("workload: { clients: 2, request: { n: 2 } }");

        Assert.StartsWith(
            "The workload: ", Assert.Single(WorkloadSupport.FindProblems(file)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("workload: { clients: 2, request: { n: 3, r: 1, w: 1, pr: 1, pw: 1, sloppy: true, timeout: 60s } }")]
    [InlineData("workload: { clients: 2, mix: { get: 0, put: 1 }, request: { sloppy: false } }")]
    public void Accepts_what_the_API_can_express(string text) =>
        Assert.Empty(WorkloadSupport.FindProblems(Parse(text)));
}

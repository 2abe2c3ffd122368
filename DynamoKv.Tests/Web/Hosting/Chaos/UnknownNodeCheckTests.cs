using System.Text.Json;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Tests.Hosting.Chaos;

/// <summary>Tests that every name in every fault of a real node is compared with the members.</summary>
public sealed class UnknownNodeCheckTests
{
    [Theory]
    [InlineData("""{"partition": {"groups": [["a", "NAME"], ["b"]]}}""")]
    [InlineData("""{"partition": {"groups": [["a"], ["b"], ["NAME"]]}}""")]
    [InlineData("""{"cut": {"from": "NAME", "to": "a"}}""")]
    [InlineData("""{"cut": {"from": "a", "to": ["b", "NAME", "NAME"]}}""")]
    [InlineData("""{"link": {"from": "NAME", "loss": 1}}""")]
    [InlineData("""{"link": {"from": "a", "to": "NAME", "loss": 1}}""")]
    [InlineData("""{"clock": {"node": "NAME", "offset": "1s"}}""")]
    [InlineData("""{"disk": {"node": "NAME", "full": true}}""")]
    [InlineData("""{"disk": {"node": "NAME", "slow": "1s"}}""")]
    public void A_name_is_reported_unless_it_belongs_to_a_current_or_joining_member(string template)
    {
        Assert.Equal("Unknown node 'typo'. Known nodes: a, b, joining.", Check("typo"));
        Assert.Equal("Unknown node 'removed'. Known nodes: a, b, joining.", Check("removed"));
        Assert.Null(Check("joining"));

        string? Check(string name)
        {
            using var body = JsonDocument.Parse(template.Replace("NAME", name, StringComparison.Ordinal));
            MemberRecord[] members =
            [
                CreateMember("b", MemberPhase.Joined), CreateMember("joining", MemberPhase.Joining),
                CreateMember("removed", MemberPhase.Removed),
            ];
            var (fault, _) = FaultRequestParser.Parse(body.RootElement);
            return UnknownNodeCheck.Describe(fault, new NodeId("a"), members);
        }
    }

    private static MemberRecord CreateMember(string name, MemberPhase phase) =>
        MemberRecord.Founder(new RingMember(new NodeId(name))) with { Phase = phase };
}

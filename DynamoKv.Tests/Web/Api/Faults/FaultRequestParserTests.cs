// Tests the validation of fault request bodies on a real node.
using System.Text.Json;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Api.Http.Errors;

namespace DynamoKv.Tests.Api.Faults;

public sealed class FaultRequestParserTests
{
    [Theory]
    [InlineData("{}", "exactly one of these fields: partition, cut, link, clock, disk")]
    [InlineData("""{"cut": {"from": "A", "to": "B"}, "disk": {"node": "A", "full": true}}""", "exactly one of")]
    [InlineData("""{"disk": "A"}""", "'disk' must be an object")]
    [InlineData("""{"disk": {"node": "A"}}""", "either \"full\": true or")]
    [InlineData("""{"disk": {"node": "A", "full": true, "slow": "1s"}}""", "either \"full\": true or")]
    [InlineData("""{"disk": {"node": "A", "full": 1}}""", "'disk.full' must be true or false")]
    [InlineData("""{"disk": {"node": "A", "slow": "2m"}}""", "'disk.slow' must be between 0s and 1m")]
    [InlineData("""{"disk": {"node": "A", "slow": {"dist": "pareto"}}}""", "'disk.slow' must be a duration")]
    [InlineData("""{"link": {"delay": {"dist": "uniform", "low": "2s", "high": "1s"}}}""", "'link.delay' must be")]
    [InlineData("""{"link": {"delay": {"DIST": "constant", "value": "2m"}}}""", "between 0s and 1m")]
    [InlineData("""{"link": {"delay": {"dist": null}}}""", "'link.delay' must be a duration")]
    [InlineData("""{"disk": {"full": true}}""", "'disk.node' must be")]
    [InlineData("""{"disk": {"node": "no node!", "full": true}}""", "'disk.node' must be")]
    [InlineData("""{"disk": {"node": "A", "full": true, "bitflip": 1}}""", "Unknown field 'disk.bitflip'")]
    [InlineData("""{"clock": {"node": "A"}}""", "'offset' or 'drift_ppm'")]
    [InlineData("""{"clock": {"node": "A", "offset": "soon"}}""", "'clock.offset' must be a duration")]
    [InlineData("""{"clock": {"node": "A", "offset": 5}}""", "'clock.offset' must be a duration")]
    [InlineData("""{"clock": {"node": "A", "drift_ppm": 1e9}}""", "'clock.drift_ppm' must be a number")]
    [InlineData("""{"link": {"from": "A"}}""", "'delay', 'loss' or 'duplicate'")]
    [InlineData("""{"link": {"loss": "500%"}}""", "'link.loss' must be")]
    [InlineData("""{"link": {"to": ["B"], "loss": 1}}""", "'link.to' must be one node name, not a list")]
    [InlineData("""{"cut": {"from": ["A"], "to": ["B"]}}""", "'cut.from' must be one node name, not a list")]
    [InlineData("""{"disk": {"node": ["A"], "full": true}}""", "'disk.node' must be one node name, not a list")]
    [InlineData("""{"link": {"loss": 2}}""", "'link.loss' must be")]
    [InlineData("""{"partition": {"groups": [["A"]]}}""", "'partition.groups' must be")]
    [InlineData("""{"partition": {"groups": [["A"], ["A"]]}}""", "A appears more than once in 'groups'")]
    [InlineData("""{"partition": {"groups": [["A"], []]}}""", "'partition.groups' must be")]
    [InlineData("""{"cut": {"from": "A"}}""", "'cut.to' must be")]
    [InlineData("""{"id": "-x", "cut": {"from": "A", "to": "B"}}""", "'id' must")]
    [InlineData("""{"for": "1 hour", "cut": {"from": "A", "to": "B"}}""", "'for' must be a duration")]
    public void An_invalid_fault_body_is_rejected_with_an_explanation(string fault, string expectedError) =>
        Assert.Contains(expectedError, Assert.Throws<ApiException>(() => FaultRequestParser.Parse(JsonElement.Parse(fault))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("""{"crash": {"node": "a"}}""")]
    [InlineData("""{"pause": {"node": "a"}}""")]
    public void Crash_and_pause_faults_are_rejected_on_a_real_cluster(string fault) =>
        Assert.Contains(
            "kill -STOP",
            Assert.Throws<FaultRejectedException>(
                () => FaultRequestParser.Parse(JsonElement.Parse(fault))).Message,
            StringComparison.Ordinal);
}

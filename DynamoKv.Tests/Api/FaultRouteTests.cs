// Faults of a simulated run through the API, and bodies that are none.
namespace DynamoKv.Tests.Api;

public sealed class FaultRouteTests(SharedServer server)
{
    [Theory]
    [InlineData("""{"id": "x", "partition": {"groups": [["A"], ["B", "C"]]}}""", "a network partition between A and B, C")]
    [InlineData("""{"id": "x", "cut": {"from": "A", "to": "B"}}""", "a one-way network cut: A cannot send to B")]
    [InlineData("""{"id": "x", "link": {"from": "A", "delay": {"dist": "constant", "value": "0.3s"}, "loss": "5%"}}""", "a degraded link from A to any node")]
    [InlineData("""{"id": "x", "clock": {"node": "E", "offset": "-5s"}}""", "a skewed clock on E: offset -5s")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "full": true}}""", "a full disk on B")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "slow": "50ms"}}""", "a slow disk on B")]
    public async Task A_fault_of_a_run_lasts_until_it_is_healed(string fault, string description)
    {
        var run = server.OwnRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal(201, created.Status);
        Assert.StartsWith(description, created["description"].GetString(), StringComparison.Ordinal);
        Assert.Equal("x", Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray()).GetProperty("id").GetString());
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).IsProblem(404, "No active fault", "'x'");
    }

    [Theory]
    [InlineData("""{"crash": {"node": "B", "lose": "disk"}}""", "crash-B")]
    [InlineData("""{"pause": {"node": "B"}}""", "pause-B")]
    public async Task A_node_of_a_run_is_stopped_and_goes_on_when_that_is_healed(string fault, string id)
    {
        var run = server.OwnRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal((201, id), (created.Status, created["id"].GetString()));
        Assert.Equal(id, Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray()).GetProperty("id").GetString());
        Assert.Equal(409, (await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"))).Status);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, $"{run}/faults/{id}")).Status);
        await server.SendAsync(HttpMethod.Post, run + "/control", ServerFixture.Text("""{"action": "seek", "to": 1}""", "application/json")); // a process takes a moment to start
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "for": "5s", "crash": {"node": "random(2)"}}""", "a crash of ")]
    [InlineData("""{"id": "x", "for": "5s", "pause": {"node": "primary(cart)"}}""", "a pause of ")]
    [InlineData("""{"id": "x", "for": "5s", "partition": {"shape": "majorities_ring"}}""", "")]
    [InlineData("""{"id": "x", "for": "5s", "disk": {"node": ["A", "B"], "full": true}}""", "a full disk on A, a full disk on B")]
    [InlineData("""{"id": "x", "for": "5s", "link": {"from": "A", "delay": {"dist": "exponential", "mean": "20ms"}}}""", "a degraded link from A to any node")]
    [InlineData("""{"id": "x", "at": "2s", "for": "3s", "clock": {"node": "all_except(A)", "offset": "5s"}}""", "{ id: x, at: 2s, for: 3s, clock: ")]
    public async Task A_fault_of_a_run_may_be_any_that_a_scenario_knows_and_ends_after_its_time(string fault, string description)
    {
        var run = server.OwnRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal((201, "x", 5), (created.Status, created["id"].GetString(), created["expires_at"].GetDouble()));
        Assert.StartsWith(description, created["description"].GetString(), StringComparison.Ordinal);
        var listed = Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(("x", 5), (listed.GetProperty("id").GetString(), listed.GetProperty("expires_at").GetDouble()));

        await server.SendAsync(HttpMethod.Post, run + "/control", ServerFixture.Text("""{"action": "seek", "to": 6}""", "application/json"));
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "crash": {"node": "random(2)"}}""", "x")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "fail_commit": true}}""", "x")]
    [InlineData("""{"id": "x", "on": {"event": "hint.stored"}, "crash": {"node": "event.node"}}""", "x")]
    [InlineData("""{"id": "two words/and #", "disk": {"node": "all", "full": true}}""", "two%20words%2Fand%20%23")]
    public async Task All_that_a_fault_broke_or_would_break_is_healed_under_its_name(string fault, string id)
    {
        var run = server.OwnRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal($"{run}/faults/{id}", created.Headers["Location"]);
        Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, created.Headers["Location"])).Status);
        await server.SendAsync(HttpMethod.Post, run + "/control", ServerFixture.Text("""{"action": "seek", "to": 1}""", "application/json")); // a process takes a moment to start
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "disk": {"node": ["A", "B"], "full": true}}""", "x%2FA", "a full disk on B")]
    [InlineData("""{"id": "x", "crash": {"node": ["A", "B"]}}""", "crash-A", "a crash of B")]
    public async Task One_of_several_nodes_that_a_fault_hit_can_be_healed_alone(string fault, string part, string rest)
    {
        var run = server.OwnRun();
        await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, $"{run}/faults/{part}")).Status);

        await server.SendAsync(HttpMethod.Post, run + "/control", ServerFixture.Text("""{"action": "seek", "to": 1}""", "application/json")); // a process takes a moment to start
        var left = Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(("x", rest), (left.GetProperty("id").GetString(), left.GetProperty("description").GetString()));
    }

    [Theory]
    [InlineData("""{"join": {"node": "F"}}""")]
    [InlineData("""{"leave": {"node": "B"}}""")]
    public async Task Who_comes_or_goes_is_no_fault_that_could_be_healed(string fault)
    {
        var run = server.OwnRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.Text(fault, "application/json"));

        Assert.Equal(201, created.Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"crash": {"node": "Z"}}""", "Unknown node 'Z'")]
    [InlineData("""{"disk": {"node": "Z", "full": true}}""", "Unknown node 'Z'")]
    [InlineData("""{"disk": {"node": "A", "bitflip": {"keys": 1}}}""", "would have no effect")]
    [InlineData("""{"for": "5s", "join": {"node": "F"}}""", "Remove 'for'")]
    [InlineData("""{"id": "a name of more than forty characters is too long", "pause": {"node": "A"}}""", "1 to 40 characters")]
    public async Task What_makes_no_sense_in_a_run_is_refused(string fault, string sentence) =>
        (await server.SendAsync(HttpMethod.Post, server.OwnRun() + "/faults", ServerFixture.Text(fault, "application/json"))).IsProblem(409, sentence);

    [Theory]
    [InlineData("{}", "exactly one of these actions")]
    [InlineData("""{"cut": {"from": "A", "to": "B"}, "disk": {"node": "A", "full": true}}""", "exactly one of these actions")]
    [InlineData("""{"crsh": {"node": "A"}}""", "Did you mean 'crash'?")]
    [InlineData("""{"crash": {"node": "A", "lose": "dsk"}}""", "Did you mean 'disk'?")]
    [InlineData("""{"partition": {"shape": "halfs"}}""", "Did you mean 'halves'?")]
    [InlineData("""{"disk": "A"}""", "disk: ")]
    [InlineData("""{"crash": {"node": "random(x)"}}""", "crash.node: ")]
    [InlineData("""{"delay": "2s", "crash": {"node": "A"}}""", "exactly one trigger")]
    [InlineData("""{"for": "1 hour", "cut": {"from": "A", "to": "B"}}""", "for: ")]
    [InlineData("""{"id": "\ud800", "pause": {"node": "A"}}""", "unpaired UTF-16 surrogate")]
    [InlineData("[]", "Expected a mapping")]
    public async Task A_body_that_is_no_fault_is_told_what_is_wrong(string fault, string sentence) =>
        Assert.NotEmpty((await server.SendAsync(HttpMethod.Post, "/api/v1/faults", ServerFixture.Text(fault, "application/json"))).IsProblem(400, sentence)["problems"].EnumerateArray());
}

// Tests injecting and healing faults in a simulated run through the API.
namespace DynamoKv.Tests.Api.Faults;

public sealed class FaultEndpointTests(SharedServer server)
{
    [Theory]
    [InlineData("""{"id": "x", "partition": {"groups": [["A"], ["B", "C"]]}}""", "a network partition between A and B, C")]
    [InlineData("""{"id": "x", "cut": {"from": "A", "to": "B"}}""", "a one-way network cut: A cannot send to B")]
    [InlineData("""{"id": "x", "link": {"from": "A", "delay": {"dist": "constant", "value": "0.3s"}, "loss": "5%"}}""", "a degraded link from A to any node")]
    [InlineData("""{"id": "x", "clock": {"node": "E", "offset": "-5s"}}""", "a skewed clock on E: offset -5s")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "full": true}}""", "a full disk on B")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "slow": "50ms"}}""", "a slow disk on B")]
    public async Task A_fault_stays_active_until_it_is_healed(string fault, string description)
    {
        var run = server.CreateIsolatedRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal(201, created.Status);
        Assert.StartsWith(description, created["description"].GetString(), StringComparison.Ordinal);
        Assert.Equal("x", Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray()).GetProperty("id").GetString());
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).AssertProblem(404, "No active fault", "'x'");
    }

    [Theory]
    [InlineData("""{"crash": {"node": "B", "lose": "disk"}}""", "crash-B")]
    [InlineData("""{"pause": {"node": "B"}}""", "pause-B")]
    public async Task Healing_a_crash_or_pause_fault_brings_the_node_back(string fault, string id)
    {
        var run = server.CreateIsolatedRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal((201, id), (created.Status, created["id"].GetString()));
        Assert.Equal(id, Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray()).GetProperty("id").GetString());
        Assert.Equal(409, (await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"))).Status);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, $"{run}/faults/{id}")).Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "for": "5s", "crash": {"node": "random(2)"}}""", "a crash of ")]
    [InlineData("""{"id": "x", "for": "5s", "pause": {"node": "primary(cart)"}}""", "a pause of ")]
    [InlineData("""{"id": "x", "for": "5s", "partition": {"shape": "majorities_ring"}}""", "")]
    [InlineData("""{"id": "x", "for": "5s", "disk": {"node": ["A", "B"], "full": true}}""", "a full disk on A, a full disk on B")]
    [InlineData("""{"id": "x", "for": "5s", "link": {"from": "A", "delay": {"dist": "exponential", "mean": "20ms"}}}""", "a degraded link from A to any node")]
    [InlineData("""{"id": "x", "at": "2s", "for": "3s", "clock": {"node": "all_except(A)", "offset": "5s"}}""", "{ id: x, at: 2s, for: 3s, clock: ")]
    public async Task A_fault_in_scenario_syntax_is_healed_after_its_duration(string fault, string description)
    {
        var run = server.CreateIsolatedRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal((201, "x", 5), (created.Status, created["id"].GetString(), created["expires_at"].GetDouble()));
        Assert.StartsWith(description, created["description"].GetString(), StringComparison.Ordinal);
        var listed = Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(("x", 5), (listed.GetProperty("id").GetString(), listed.GetProperty("expires_at").GetDouble()));

        await server.SendAsync(HttpMethod.Post, run + "/control", ServerFixture.CreateTextContent("""{"action": "seek", "to": 6}""", "application/json"));
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "crash": {"node": "random(2)"}}""", "x")]
    [InlineData("""{"id": "x", "disk": {"node": "B", "fail_commit": true}}""", "x")]
    [InlineData("""{"id": "x", "on": {"event": "hint.stored"}, "crash": {"node": "event.node"}}""", "x")]
    [InlineData("""{"id": "two words/and #", "disk": {"node": "all", "full": true}}""", "two%20words%2Fand%20%23")]
    public async Task Healing_a_fault_by_id_removes_all_its_active_and_pending_effects(string fault, string id)
    {
        var run = server.CreateIsolatedRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal($"{run}/faults/{id}", created.Headers["Location"]);
        Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, created.Headers["Location"])).Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"id": "x", "disk": {"node": ["A", "B"], "full": true}}""", "x%2FA", "a full disk on B")]
    [InlineData("""{"id": "x", "crash": {"node": ["A", "B"]}}""", "crash-A", "a crash of B")]
    public async Task A_fault_on_several_nodes_can_be_healed_on_one_node(string fault, string part, string rest)
    {
        var run = server.CreateIsolatedRun();
        await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, $"{run}/faults/{part}")).Status);

        var left = Assert.Single((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        Assert.Equal(("x", rest), (left.GetProperty("id").GetString(), left.GetProperty("description").GetString()));
    }

    [Theory]
    [InlineData("play")]
    [InlineData("pause")]
    public async Task A_healed_node_is_up_when_the_response_arrives(string action)
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        await server.PostAsync(run + "/faults", new { id = "x", crash = new { node = "B" } });
        await server.PostAsync(run + "/control", new { action });

        var healed = await server.SendAsync(HttpMethod.Delete, run + "/faults/x");

        Assert.Equal("Fault 'x' was healed.", healed["message"].GetString());
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
        await server.PostAsync(run + "/control", new { action = "play" });
        Assert.Equal(200, (await server.GetAsync(run + "/data/k?via=B")).Status);
    }

    [Slow]
    [Fact]
    public async Task A_heal_reports_a_node_that_cannot_finish_starting()
    {
        var run = server.CreateIsolatedRun();
        await server.PostAsync(run + "/faults", new { id = "x", crash = new { node = "B" } });
        await server.PostAsync(run + "/faults", new { disk = new { node = "B", slow = "1h" } });

        var healed = await server.SendAsync(HttpMethod.Delete, run + "/faults/x");

        Assert.Contains("not finished starting: B", healed["message"].GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"join": {"node": "F"}}""")]
    [InlineData("""{"leave": {"node": "B"}}""")]
    public async Task Joins_and_leaves_are_not_listed_as_active_faults(string fault)
    {
        var run = server.CreateIsolatedRun();
        var created = await server.SendAsync(HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));

        Assert.Equal(201, created.Status);
        Assert.Empty((await server.GetAsync(run + "/faults"))["faults"].EnumerateArray());
    }

    [Theory]
    [InlineData("""{"crash": {"node": "Z"}}""", "Unknown node 'Z'")]
    [InlineData("""{"disk": {"node": "Z", "full": true}}""", "Unknown node 'Z'")]
    [InlineData("""{"disk": {"node": "A", "bitflip": {"keys": 1}}}""", "would have no effect")]
    [InlineData("""{"for": "5s", "join": {"node": "F"}}""", "Remove 'for'")]
    [InlineData("""{"id": "a name of more than forty characters is too long", "pause": {"node": "A"}}""", "1 to 40 characters")]
    public async Task A_fault_that_cannot_apply_to_the_run_returns_409(string fault, string expectedError) =>
        (await server.SendAsync(
                HttpMethod.Post, server.CreateIsolatedRun() + "/faults",
                ServerFixture.CreateTextContent(fault, "application/json"))).AssertProblem(
            409, expectedError);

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
    public async Task An_invalid_fault_body_returns_400_with_a_list_of_problems(string fault, string expectedError) =>
        Assert.NotEmpty(
            (await server.SendAsync(
                    HttpMethod.Post, "/api/v1/faults",
                    ServerFixture.CreateTextContent(fault, "application/json"))).AssertProblem(
                400, expectedError)["problems"].EnumerateArray());
}

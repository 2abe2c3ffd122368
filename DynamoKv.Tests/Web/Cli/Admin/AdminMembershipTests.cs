using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests the membership commands against complete node servers.</summary>
[Slow]
public sealed class AdminMembershipTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_join_uses_the_rack_and_tokens_of_the_node_and_refuses_other_values()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await StartOutsiderAsync(1, "node-2");
        string[] join = ["plan", "join", "node-2", _nodes.Url(1)];

        await AssertAdminAsync(1, "--rack west, not east", [.. join, "--rack", "east"]);
        await AssertAdminAsync(1, "--tokens 64, not 150", [.. join, "--tokens", "150"]);
        await AssertAdminAsync(0, "Joining: node-2", join);
        await AssertAdminAsync(0, "will join", "commit");

        await AssertLayoutAsync("node-2");
    }

    [Fact]
    public async Task The_plan_the_ring_and_the_status_follow_the_racks()
    {
        string[] racks = ["east", "west", "north"];
        var founders = "--founders="
            + string.Join(',', racks.Select((rack, slot) => $"node-{slot + 1}={_nodes.Url(slot)}+rack={rack}"));
        await Task.WhenAll(racks.Select((_, slot) => _nodes.StartAsync(slot, $"a/node-{slot + 1}", founders)));
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await StartOutsiderAsync(3, "node-4");

        Assert.Matches(@"node-1 +100.00% +100.00% +east\s+node-2 +100.00% +\d\d\.\d\d% +west",
            await ReadAsync("plan", "join", "node-4", _nodes.Url(3)));
        Assert.Matches(@"node-3 .* 150 +100.00% +\S+ +north", await ReadAsync("ring"));
        Assert.DoesNotContain("--rack", await ReadAsync("status"), StringComparison.Ordinal);

        await _nodes.StopAsync(2);
        await _nodes.StartAsync(2, "a/node-3", founders, "--rack=south");

        await Eventually.AssertAsync(
            async () => (await ReadAsync("status")).Contains(
                "node-3 was started with --rack 'south', but has rack 'north'", StringComparison.Ordinal),
            "another member reports the setting");

        async Task<string> ReadAsync(params string[] command) =>
            (await AdminCommandFixture.RunAsync(null, ["admin", .. command, "--url", _nodes.Url(0)])).Output;
    }

    [Fact]
    public async Task A_plan_shows_the_disk_space_of_a_joining_node_once_it_runs()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        string[] join = ["plan", "join", "node-2", _nodes.Url(1), "--tokens", "64", "--rack", "west"];
        await AssertAdminAsync(0, "unknown whether there is enough disk space on node-2", join);

        await StartOutsiderAsync(1, "node-2");

        await Eventually.AssertAsync(
            async () => !(await AdminCommandFixture.RunAsync(null, ["admin", "plan", "--url", _nodes.Url(0)]))
                .Output.Contains("unknown", StringComparison.Ordinal),
            "the plan knows the space of both nodes");
        await AssertAdminAsync(0, "FREE AFTER", "plan");
    }

    [Fact]
    public async Task A_node_that_has_left_reports_the_field_that_the_Kubernetes_recipe_reads()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2, 3]);
        await AssertAdminAsync(0, "will leave", await PlanAsync("plan", "leave", "node-4"));
        await _nodes.WaitAsync(3, node => !node.Snapshot().IsMember);

        var status = await AdminCommandFixture.RunAsync(null, ["admin", "status", "--json", "--url", _nodes.Url(3)]);

        Assert.Matches("\"kept_rows\": *0", status.Output);
    }

    [Fact]
    public async Task A_planned_join_is_not_committed_if_the_node_starts_with_another_rack()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await AssertAdminAsync(0, "Joining: node-2", "plan", "join", "node-2", _nodes.Url(1), "--tokens", "64");
        await StartOutsiderAsync(1, "node-2");

        await AssertAdminAsync(1, "--rack west", "commit");
    }

    [Fact]
    public async Task A_replacement_uses_its_own_rack_and_tokens()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.StopAsync(1);
        await StartOutsiderAsync(2, "node-3");
        await _nodes.WaitAsync(0, node => node.Scope.IsPresumedLost(new NodeId("node-2")));

        await AssertAdminAsync(0, "will join", "replace", "node-2", "node-3", _nodes.Url(2), "--confirm", "node-2");

        await AssertLayoutAsync("node-3");
    }

    [Fact]
    public async Task The_status_names_the_member_that_a_change_waits_for_and_the_next_step()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.StopAsync(1, 2);
        await _nodes.WaitAsync(0, node => node.MembershipSnapshot().Wait!.Silent.Length == 2);
        var nextStep = "\nStart node-3. If it is permanently lost, run 'admin forget node-3'";

        await AssertAdminAsync(0, nextStep, "forget", "node-2", "--confirm", "node-2");

        await Eventually.AssertAsync(
            async () => (await _nodes.SendAsync(0, "GET", "status")).Body.Contains(
                "The change is waiting for node-3", StringComparison.Ordinal),
            "the status names node-3");
        await AssertAdminAsync(0, nextStep, "status");
        await AssertAdminAsync(1, nextStep, "wait", "--timeout", "5");
        await AssertAdminAsync(0, "the change can finish", "forget", "node-3", "--confirm", "node-3");
        await _nodes.WaitAsync(0, node => node.Scope.Placement is { Next: null, Current.Members.Length: 1 });
    }

    [Fact]
    public async Task The_command_that_a_plan_prints_commits_only_that_plan()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        var reviewed = await PlanAsync("quorum", "3", "3", "2");
        var changed = await PlanAsync("quorum", "3", "3", "1");

        await AssertAdminAsync(1, "has changed", reviewed);
        await Assert.ThrowsAsync<SettingException>(() => AssertAdminAsync(2, "", "commit", "--plan", ""));
        await Assert.ThrowsAsync<SettingException>(() => AssertAdminAsync(2, "", "commit", "--give-up", "a&b"));
        await AssertAdminAsync(1, "not planned to leave", [.. changed, "--give-up", "node-1"]);
        await AssertAdminAsync(0, "W = 1", changed);
    }

    [Theory]
    [InlineData(false, "did not give up its data(.*\n)+The change will wait for node-4")]
    [InlineData(true, "Removing node-4 gives up the hints.*rows that no other replica has")]
    public async Task The_printed_command_gives_up_only_what_its_plan_said(bool reviewsAgain, string expected)
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2, 3]);
        var commit = await PlanAsync("plan", "leave", "node-4");
        await _nodes.StopAsync(3);
        await Eventually.AssertAsync(
            async () => (await PlanAsync("plan")).SequenceEqual([.. commit, "--give-up", "node-4"]),
            "the plan gives up node-4");
        commit = reviewsAgain ? await PlanAsync("plan") : commit;

        var result = await AdminCommandFixture.RunAsync(null, ["admin", .. commit, "--url", _nodes.Url(0)]);

        Assert.Matches(expected, result.Output);
        Assert.Equal(reviewsAgain, result.Output.Contains("gives up", StringComparison.Ordinal));
        await _nodes.WaitAsync(0, node => reviewsAgain
            ? node.Scope.Placement is { Next: null, Current.Members.Length: 3 }
            : node.MembershipSnapshot() is { WaitingFor: [{ Value: "node-4" }], Wait.HintsGivenUp: [] });
    }

    [Theory]
    [InlineData("/api/v1/cluster/commit", false)]
    [InlineData("/gossip/leave", false)]
    [InlineData("/gossip/leave?give_up=node-4", true)]
    public async Task A_route_gives_up_a_silent_member_only_with_consent(string route, bool consents)
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2, 3]);
        await PlanAsync("plan", "leave", "node-4");
        await _nodes.StopAsync(3);
        await _nodes.WaitAsync(0, node => node.Scope.IsPresumedLost(new NodeId("node-4")));
        using var http = new HttpClient();
        using var body = new StringContent("""{"node_id": "node-4"}""", Encoding.UTF8, "application/json");

        using var response = await http.PostAsync(_nodes.Url(0) + route, body, TestContext.Current.CancellationToken);

        response.EnsureSuccessStatusCode();
        await _nodes.WaitAsync(0, node => consents
            ? node.Scope.Placement is { Next: null, Current.Members.Length: 3 }
            : node.MembershipSnapshot() is { WaitingFor: [{ Value: "node-4" }], Wait.HintsGivenUp: [] });
    }

    /// <summary>Returns the admin command that the plan suggests.</summary>
    private async Task<string[]> PlanAsync(params string[] command)
    {
        var plan = await AdminCommandFixture.RunAsync(null, ["admin", .. command, "--url", _nodes.Url(0)]);
        return plan.Output.Split("dynamokv admin ")[^1].Trim().Split(' ');
    }

    private Task StartOutsiderAsync(int slot, string name) =>
        _nodes.StartAsync(slot, $"a/{name}", "--no-join", $"--seeds={_nodes.Url(0)}", "--rack=west", "--tokens=64");

    private async Task AssertLayoutAsync(string name)
    {
        var members = await _nodes.InspectAsync(0, node => node.Snapshot().Membership.Members);
        var record = members.Single(member => member.Record.Id.Value == name).Record;
        Assert.Equal((64, "west"), (record.Tokens, record.Rack));
        await AssertAdminAsync(0, "west", "members");
    }

    private async Task AssertAdminAsync(int code, string text, params string[] arguments)
    {
        using var output = new StringWriter();
        var actual = await CliRunner.RunAsync(["admin", .. arguments, "--url", _nodes.Url(0)], output, output);
        Assert.Contains(text, output.ToString(), StringComparison.Ordinal);
        Assert.Equal(code, actual);
    }
}

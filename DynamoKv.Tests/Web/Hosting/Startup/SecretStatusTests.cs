using System.Text.Json;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Serialization;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests the warnings about secrets on complete node servers.</summary>
[Slow]
public sealed class SecretStatusTests
{
    [Fact]
    public async Task A_revocation_that_misses_a_member_is_reported_until_it_arrives()
    {
        using TokenFolder first = new(), second = new();
        await using var nodes = new NodeServers();
        foreach (var (slot, folder) in new[] { first, second }.Index())
        {
            folder.Add(0, "kept", "read").Add(1, "leaked", "admin");
            await nodes.StartAsync(slot, $"a/node-{slot + 1}", nodes.Founders(0, 1), folder.Option,
                "--DynamoKv:Security:ClusterSecret=the-secret-of-this-test-cluster-0123456789");
        }

        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", "kept") } };
        var session = nodes.Get<LiveSession>(0);
        Directory.Move(second.Path, second.Path + "-moved");
        first.Remove(1);
        await ReloadAndWaitAsync(status => status.Contains("node-2 cannot reload", StringComparison.Ordinal)
            && status.Contains("'token 1': accepted by node-2 (admin); refused by node-1.", StringComparison.Ordinal));

        var head = session.Current.Head;
        var rows = DashboardNode.List(session, head);
        var banner = HealthSentence.Describe(session, head, rows, AvailabilityAssessor.Assess(session, head, rows));
        Assert.Contains("'token 1': accepted by node-2", banner.Text, StringComparison.Ordinal);
        var report = await nodes.Get<LocalMemberClient>(1).GetReportAsync(TestContext.Current.CancellationToken);
        var sent = Encoding.UTF8.GetString(LiveJson.Serialize(report).Span);
        Assert.DoesNotContain(TokenFolder.Hash("leaked")[..8], sent, StringComparison.OrdinalIgnoreCase);

        Directory.Move(second.Path + "-moved", second.Path);
        second.Remove(1);
        await ReloadAndWaitAsync(status => status.Contains("2 of 2 members", StringComparison.Ordinal)
            && !status.Contains("token", StringComparison.Ordinal));

        Task ReloadAndWaitAsync(Func<string, bool> condition)
        {
            Array.ForEach([0, 1], slot => nodes.Get<AccessTokenReloader>(slot).Reload());
            return Eventually.AssertAsync(async () => condition(await GetStatusAsync()), "the status changes");
        }

        async Task<string> GetStatusAsync()
        {
            var url = new Uri($"{nodes.Url(0)}/api/v1/status");
            using var response = await http.GetAsync(url, TestContext.Current.CancellationToken);
            var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            return JsonElement.Parse(text).TryGetProperty("message", out var message) ? message.GetString()! : "";
        }
    }
}

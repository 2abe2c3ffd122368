// Tests the /metrics endpoint and telemetry of a real node and of the simulator.
using System.Diagnostics;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Tests.Networking;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Telemetry;

public sealed class MetricsEndpointTests : IDisposable
{
    /// <summary>The node metrics, under their exported names.</summary>
    private static readonly string[] DocumentedMetrics =
    [
        "dynamokv_operations_total", "dynamokv_operation_duration_seconds", "dynamokv_quorum_misses_total", "dynamokv_read_siblings",
        "dynamokv_read_repairs_total", "dynamokv_hints_delivered_total", "dynamokv_hints_kept_total", "dynamokv_transfers", "dynamokv_transfers_completed_total",
        "dynamokv_merkle_exchanges_total", "dynamokv_gossip_rounds_total", "dynamokv_commit_inputs", "dynamokv_commit_duration_seconds",
        "dynamokv_limiter_limit", "dynamokv_limiter_in_flight", "dynamokv_limiter_waiting", "dynamokv_limiter_refused_total",
        "dynamokv_batches_waiting", "dynamokv_host_queue_inputs", "dynamokv_host_messages_dropped_total", "dynamokv_process_memory_bytes", "dynamokv_node_working",
        "dynamokv_key_copies", "dynamokv_key_copies_wanted",
    ];

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Node_exports_all_documented_metrics_in_valid_Prometheus_format()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));
        var host = app.Services.GetRequiredService<INodeHost>();
        await WithTimeout(host.PutAsync("cart", "milk"));
        await WithTimeout(host.GetAsync("cart"));
        await WithTimeout(host.GetAsync("nothing"));

        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.First()) };
        using var response = await client.GetAsync(new Uri("/metrics", UriKind.Relative), Cancellation);
        var metrics = PrometheusMetrics.Parse(await response.Content.ReadAsStringAsync(Cancellation));

        Assert.Equal("text/plain; version=0.0.4; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        Assert.Empty(metrics.Problems);
        Assert.Empty(DocumentedMetrics.Except(metrics.MetricTypes.Keys));
        Assert.All(metrics.MetricTypes.Keys, name => Assert.True(name == "target_info" || name.StartsWith("dynamokv_", StringComparison.Ordinal), name));
        Assert.Equal(1, metrics["dynamokv_operations_total{kind=\"put\",outcome=\"success\"}"]);
        Assert.Equal(2, metrics["dynamokv_operations_total{kind=\"get\",outcome=\"success\"}"]);
        Assert.Equal(2, metrics["dynamokv_operation_duration_seconds_count{kind=\"get\",outcome=\"success\"}"]);
        Assert.Equal((2, 1), (metrics["dynamokv_read_siblings_count"], metrics["dynamokv_read_siblings_sum"]));
        Assert.Equal(1, metrics["dynamokv_storage_keys"]);
        Assert.Equal(1, metrics["dynamokv_node_working"]);
        Assert.True(metrics["dynamokv_commit_duration_seconds_count"] >= 2);
        Assert.Equal(metrics["dynamokv_commit_duration_seconds_count"], metrics["dynamokv_host_wait_seconds_count"]);
        Assert.True(metrics["dynamokv_host_handover_seconds_count"] >= 3);
        Assert.True(metrics["dynamokv_process_gc_pause_seconds_total"] >= 0);
        Assert.True(metrics["dynamokv_process_jit_seconds_total"] > 0);
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Write_that_fails_its_precondition_is_counted_as_a_write()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));
        await WithTimeout(app.Services.GetRequiredService<INodeHost>().PutAsync("cart", "milk"));
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.First()) };
        (string, string)[] refused = [("PUT", "/api/v1/data/cart"), ("PUT", "/buckets/carts/keys/ann"), ("DELETE", "/api/v1/data/cart")];
        foreach (var (method, path) in refused)
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), path);
            request.Content = method == "PUT" ? ServerFixture.CreateTextContent("eggs", "text/plain") : null;
            request.Headers.TryAddWithoutValidation("If-Match", "\"another\"");
            using var response = await client.SendAsync(request, Cancellation);
            Assert.Equal(412, (int)response.StatusCode);
        }

        var metrics = PrometheusMetrics.Parse(await client.GetStringAsync(new Uri("/metrics", UriKind.Relative), Cancellation));

        Assert.Equal(2, metrics["dynamokv_operations_total{kind=\"put\",outcome=\"changed\"}"]);
        Assert.Equal(1, metrics["dynamokv_operations_total{kind=\"delete\",outcome=\"changed\"}"]);
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Stopped_node_reports_that_it_is_down_and_omits_storage_metrics()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.First()) };
        await WithTimeout(app.Services.GetRequiredService<NodeHost>().StopAsync());

        var metrics = PrometheusMetrics.Parse(await client.GetStringAsync(new Uri("/metrics", UriKind.Relative), Cancellation));

        Assert.Equal(0, metrics["dynamokv_node_working"]);
        Assert.DoesNotContain("dynamokv_storage_keys", metrics.MetricTypes.Keys);
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Simulator_exports_metrics_of_its_main_run_under_the_same_names()
    {
        using var server = new ServerFixture();
        await server.PutAsync("/api/v1/data/cart", new { value = "milk" });
        await server.PutAsync(server.CreateIsolatedRun() + "/data/other", new { value = "of another run" });
        using var eggs = ServerFixture.CreateTextContent("eggs", "text/plain");
        await server.SendAsync(HttpMethod.Put, "/api/v1/data/cart", eggs, ("If-Match", "\"another\""));

        var response = await server.GetAsync("/metrics");
        var metrics = PrometheusMetrics.Parse(response.Text);

        Assert.Equal((200, "text/plain"), (response.Status, response.MediaType));
        Assert.Empty(metrics.Problems);
        Assert.Equal(1, metrics["dynamokv_operations_total{kind=\"put\",outcome=\"success\"}"]);
        Assert.Equal(1, metrics["dynamokv_operations_total{kind=\"put\",outcome=\"changed\"}"]);
        Assert.Equal(5, metrics["dynamokv_nodes{condition=\"up\"}"]);
        Assert.Equal(1, metrics[$"dynamokv_build_info{{commit=\"{BuildInfo.Current.CommitText}\",version=\"{BuildInfo.Current.Version}\"}}"]);
        Assert.DoesNotContain("dynamokv_host_inputs_total", metrics.MetricTypes.Keys);
    }

    [Slow]
    [Fact]
    public async Task Metrics_require_the_read_or_metrics_scope_when_tokens_are_configured()
    {
        using var server = new AuthenticatedServer();
        (await server.GetAsync("/metrics")).AssertProblem(401, "scope 'read metrics'");
        Assert.Equal(403, (await server.GetAsync("/metrics", ("Authorization", "Bearer writer"))).Status);
        Assert.Equal(200, (await server.GetAsync("/metrics", ("Authorization", "Bearer scraper"))).Status);
        Assert.Equal(403, (await server.GetAsync("/api/v1/data/cart", ("Authorization", "Bearer scraper"))).Status);
        Assert.Equal(200, (await server.GetAsync("/metrics", ("Authorization", "Bearer reader"))).Status);
    }

    [Slow]
    [Fact]
    public async Task Trace_includes_the_operation_and_outcome_but_not_the_key_or_value()
    {
        var seen = new List<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "DynamoKv",
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllData,
            ActivityStopped = activity =>
            {
                lock (seen)
                {
                    seen.Add(activity);
                }
            },
        };
        ActivitySource.AddActivityListener(listener);
        await using var app = BuildServer("--id=traced");
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.First()) };
        using var body = ServerFixture.CreateTextContent("{\"value\":\"secret-value\"}", "application/json");
        using var response = await client.PutAsync(new Uri("/api/v1/data/secret-key", UriKind.Relative), body, Cancellation);
        await WithTimeout(app.StopAsync(Cancellation));

        Activity[] nodeActivities;
        lock (seen)
        {
            nodeActivities = [.. seen.Where(activity => Equals(activity.GetTagItem("dynamokv.node"), "traced"))];
        }

        var one = Assert.Single(nodeActivities);
        Assert.Equal(("put", "success"), (one.GetTagItem("dynamokv.operation"), one.GetTagItem("dynamokv.outcome")));
        Assert.DoesNotContain(one.TagObjects, tag => tag.Value?.ToString()?.Contains("secret", StringComparison.Ordinal) == true);
    }

    [Slow]
    [Theory]
    [InlineData("TRUE", true)]
    [InlineData("false", false)]
    public async Task Warns_if_the_SDK_is_disabled(string value, bool isDisabled)
    {
        await using var nodes = new Startup.NodeServers();

        await nodes.StartAsync(0, "a/node-1", $"--OTEL_SDK_DISABLED={value}");

        Assert.Equal(isDisabled, nodes.Warnings.Any(line => line.Contains("OTEL_SDK_DISABLED", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("--DynamoKv:Watching:OtlpEndpoint=nowhere")]
    [InlineData("--OTEL_EXPORTER_OTLP_ENDPOINT=ftp://collector")]
    public void Rejects_an_invalid_OTLP_endpoint(string argument) =>
        Assert.Contains("OtlpEndpoint", Assert.Throws<SettingException>(() => DynamoKvServer.Build([argument])).Message, StringComparison.Ordinal);

    [Slow]
    [Fact]
    public async Task Unreachable_OTLP_collector_does_not_block_startup_or_shutdown()
    {
        await using var app = BuildServer("--DynamoKv:Watching:OtlpEndpoint=http://127.0.0.1:1");
        await WithTimeout(app.StartAsync(Cancellation));
        await WithTimeout(app.Services.GetRequiredService<INodeHost>().PutAsync("cart", "milk"));
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Per_member_metrics_support_1000_time_series()
    {
        var ports = FreePorts.FindConsecutive(2);
        await using var app = BuildServer($"--founders=node-1=http://127.0.0.1:{ports[0]},node-2=http://127.0.0.1:{ports[1]}");

        var samples = (await ScrapeAsync(app)).Samples;

        var byMember = samples.FindAll(sample => sample.Labels.Contains("\"node-2\"", StringComparison.Ordinal));
        Assert.NotEmpty(byMember);
        Assert.All(byMember, sample => Assert.Equal(1_000, MetricConventions.GetCardinalityLimit(sample.Name.Replace('_', '.'))));
        Assert.DoesNotContain(samples, sample => sample.Labels.Contains("otel_metric_overflow", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Node_exports_the_remaining_lifetime_of_its_node_certificate()
    {
        using var files = new TestCertificateAuthority();
        var (certificate, key) = files.IssueCertificate("node-1", days: 10);
        const string Node = "--DynamoKv:Security:Node";
        await using var app = BuildServer($"{Node}Certificate={certificate}", $"{Node}Key={key}", $"{Node}Authority={files.AuthorityPath}");

        var remaining = TimeSpan.FromSeconds((await ScrapeAsync(app))["dynamokv_certificate_remaining_seconds"]);

        Assert.InRange(remaining.TotalDays, 9.99, 10);
    }

    [Slow]
    [Fact]
    public async Task Node_exports_the_remaining_lifetime_of_its_HTTPS_certificate()
    {
        using var files = new TestCertificateAuthority();
        var (certificate, key) = files.IssueCertificate("node-1", days: 5);
        const string Https = "--Kestrel:Certificates:Default";
        await using var app = BuildServer("--Kestrel:Endpoints:Clients:Url=https://127.0.0.1:0", $"{Https}:Path={certificate}", $"{Https}:KeyPath={key}");

        var remaining = TimeSpan.FromSeconds((await ScrapeAsync(app))["dynamokv_https_certificate_remaining_seconds"]);

        Assert.InRange(remaining.TotalDays, 4.99, 5);
    }

    private static async Task<PrometheusMetrics> ScrapeAsync(WebApplication app)
    {
        await WithTimeout(app.StartAsync(Cancellation));
        using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, serverCertificate, _, _) => serverCertificate?.Subject == "CN=node-1" };
        using var client = new HttpClient(handler) { BaseAddress = new Uri(app.Urls.First()) };
        var text = await client.GetStringAsync(new Uri("/metrics", UriKind.Relative), Cancellation);
        await WithTimeout(app.StopAsync(Cancellation));
        return PrometheusMetrics.Parse(text);
    }

    private WebApplication BuildServer(params string[] arguments) => DynamoKvServer.Build([.. CommandLine.ParseArguments(
    [
        "node", "--id=node-1", "--port=0", $"--data={_folder.Path}", "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1", .. arguments,
    ]).Arguments]);
}

// Tests that time passes between API requests, and that clients learn when it did not.
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Runs;

public sealed class RunClockEndpointTests : IDisposable
{
    private const string SkippedHeader = "X-Dynamo-Skipped-Seconds";

    private readonly JumpingServer _server = new();

    [Slow]
    [Theory]
    [InlineData("/api/v1/data/k", "/api/v1/data/k")]
    [InlineData("/api/v1/data/k", "/api/v1/data/k?r=3")]
    [InlineData("/buckets/b/keys/k", "/buckets/b/keys/k")]
    public async Task A_value_in_the_main_run_expires_while_the_client_waits(string write, string read)
    {
        using var value = ServerFixture.CreateTextContent("v", "text/plain");
        await _server.SendAsync(HttpMethod.Put, write + "?ttl_seconds=30", value);
        Assert.Equal(200, (await _server.GetAsync(read)).Status);

        _server.Wait(TimeSpan.FromSeconds(31));

        var expired = await _server.GetAsync(read);
        Assert.Equal((404, false), (expired.Status, expired.Headers.ContainsKey(SkippedHeader)));
    }

    [Slow]
    [Fact]
    public async Task A_timed_fault_in_the_main_run_ends_while_the_client_waits()
    {
        await _server.PostAsync("/api/v1/faults", new { @for = "30s", crash = new { node = "B" } });
        Assert.Equal(1, (await _server.GetAsync("/api/v1/faults"))["faults"].GetArrayLength());

        _server.Wait(TimeSpan.FromSeconds(31));

        Assert.Equal(0, (await _server.GetAsync("/api/v1/faults"))["faults"].GetArrayLength());
    }

    [Slow]
    [Fact]
    public async Task A_ttl_above_the_catch_up_limit_is_reported_and_a_seek_expires_the_value()
    {
        var written = await _server.PutAsync("/api/v1/data/k", new { value = "v", ttl_seconds = 120 });
        Assert.Contains("/api/v1/runs/main/control", written["message"].GetString(), StringComparison.Ordinal);

        _server.Wait(TimeSpan.FromDays(7));

        var late = await _server.GetAsync("/api/v1/data/k");
        Assert.Equal(200, late.Status);
        Assert.InRange(double.Parse(late.Headers[SkippedHeader], CultureInfo.InvariantCulture), 604_740, 604_800);
        Assert.InRange((await _server.GetAsync("/api/v1/runs/main"))["skipped_seconds"].GetDouble(), 604_740, 604_800);
        var to = late["siblings"][0].GetProperty("expires_at").GetDouble();
        Assert.Equal(200, (await _server.PostAsync("/api/v1/runs/main/control", new { action = "seek", to })).Status);
        Assert.Equal(404, (await _server.GetAsync("/api/v1/data/k")).Status);
    }

    [Theory]
    [InlineData("", null, false)]
    [SlowData("?clock=on_demand", "real_time", false)]
    [SlowData("?clock=real_time", null, true)]
    [SlowData("", "real_time", true)]
    public async Task Time_passes_in_a_created_run_only_if_it_opts_in(string query, string? clock, bool passes)
    {
        var created = await _server.PostAsync("/api/v1/runs" + query, clock is null ? null : new { clock });

        _server.Wait(TimeSpan.FromSeconds(10));

        var now = (await _server.GetAsync(created["url"].GetString()!))["now"].GetDouble();
        Assert.InRange(now, passes ? 10 : 0, passes ? 60 : 0);
    }

    [Slow]
    [Fact]
    public async Task An_unknown_clock_is_rejected() =>
        (await _server.PostAsync("/api/v1/runs?clock=wall", null)).AssertProblem(400, "real_time or on_demand");

    [Slow]
    [Theory]
    [InlineData("/health/ready")]
    [InlineData("/api/v1/info")]
    [InlineData("/api/v1/experiments")]
    public async Task Polling_a_route_that_does_not_use_the_run_does_not_advance_it(string path)
    {
        await _server.GetAsync("/api/v1/status");
        var before = _server.Runs.Main.Now;

        _server.Wait(TimeSpan.FromSeconds(10));

        Assert.Equal(200, (await _server.GetAsync(path)).Status);
        Assert.Equal(before, _server.Runs.Main.Now);
    }

    public void Dispose() => _server.Dispose();

    /// <summary>A server whose clock runs normally but can jump forward.</summary>
    private sealed class JumpingServer : ServerFixture
    {
        private readonly JumpingTimeProvider _time = new();

        public void Wait(TimeSpan duration)
        {
            // A response can arrive before its tick has marked the run as idle. Taking the run's lock waits for that.
            _ = Assert.IsType<SimulationSession>(Runs.Main).IdleTime;
            _time.Offset += (long)(duration.TotalSeconds * _time.TimestampFrequency);
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services
                .AddSingleton<TimeProvider>(_time).AddSingleton(new SimulationOptions { StoresInMemory = true }));
        }
    }

    private sealed class JumpingTimeProvider : TimeProvider
    {
        public long Offset { get; set; }

        public override long GetTimestamp() => base.GetTimestamp() + Offset;
    }
}

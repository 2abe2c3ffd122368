// Tests a seek that fills the event log.
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Runs;

public sealed class SeekLimitTests
{
    [Slow]
    [Fact]
    public async Task A_seek_that_reaches_the_limit_on_events_returns_503()
    {
        await using var server = new SmallLogServer();

        foreach (var run in (string[])[server.CreateIsolatedRun(), "/api/v1/runs/main"])
        {
            var seek = await server.PostAsync(run + "/control", new { action = "seek", to = 100_000 });

            seek.AssertProblem(503, "limit of 2,000 events");
        }
    }

    private sealed class SmallLogServer : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services =>
                services.AddSingleton(new SimulationOptions { StoresInMemory = true, MaxLogEntries = 2_000 }));
        }
    }
}

// Tests restarting a simulator with the same data folder.
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Api;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Runs;

public sealed class RestartTests
{
    [Slow]
    [Fact]
    public async Task Keys_survive_a_restart_with_the_same_data_folder()
    {
        using var folder = new TemporaryFolder();
        string version;
        await using (var server = new PersistentServer(folder.Path))
        {
            Assert.Equal(200, (await server.PutAsync("/api/v1/data/user:123", new { value = "Ada" })).Status);
            Assert.Equal(200, (await server.PutAsync("/api/v1/data/user:124", new { value = "Grace" })).Status);
            Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, "/api/v1/data/user:124")).Status);
            version = (await server.GetAsync("/api/v1/data/user:123"))["vector_clock"].GetRawText();
        }

        // The host may still be shutting down after the factory is disposed, so wait for the folder lock to be
        // released.
        await Eventually.AssertAsync(() => Task.FromResult(!File.Exists(Path.Combine(folder.Path, "main.lock"))), "the first server has released its data folder");
        await using var restarted = new PersistentServer(folder.Path);

        var read = await restarted.GetAsync("/api/v1/data/user:123");
        Assert.True(read.Status == 200, read.Text);
        Assert.Equal(version, read["vector_clock"].GetRawText());
        Assert.Contains("Ada", read.Text, StringComparison.Ordinal);
        Assert.Equal(404, (await restarted.GetAsync("/api/v1/data/user:124")).Status);
    }

    [Fact]
    public async Task Requests_wait_for_the_main_run_to_be_restored_until_a_timeout()
    {
        var time = new ManualTimeProvider();
        using var runs = new ResumingRunRegistryStub(time);
        var served = 0;
        var gate = new MainRunRestoreMiddleware(
            _ =>
            {
                served++;
                return Task.CompletedTask;
            },
            runs, time);

        await gate.InvokeAsync(CreateHttpContext("/health/live"));
        await gate.InvokeAsync(CreateHttpContext("/api/v1/runs/run-2/data/k"));
        await gate.InvokeAsync(CreateHttpContext("/api/v1/runs/main"));
        Assert.Equal(3, served);

        var early = gate.InvokeAsync(CreateHttpContext("/api/v1/data/k"));
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.Contains("Restoring", (await Assert.ThrowsAsync<RunRestoringException>(() => early)).Message, StringComparison.Ordinal);

        var late = gate.InvokeAsync(CreateHttpContext("/api/v1/runs/main/data/k"));
        Assert.Equal(3, served);
        runs.Run.MarkCompleted();
        await SessionTestHarness.WithTimeout(late);
        Assert.Equal(4, served);
    }

    private static DefaultHttpContext CreateHttpContext(string path) => new() { Request = { Path = path } };

    private sealed class PersistentServer(string folder) : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton(new SimulationOptions { DataFolder = folder, RestoreWaitTime = TimeSpan.FromSeconds(30) }));
        }
    }
}

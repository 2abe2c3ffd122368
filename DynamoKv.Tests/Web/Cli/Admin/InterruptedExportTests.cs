// Tests an export during which members stop responding.
using System.Text.Json;
using DynamoKv.Engine.Listings;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class InterruptedExportTests : IDisposable
{
    private const string ExpectedCause = "B, C, D stopped responding";

    private readonly SessionTestHarness _harness = new();
    private readonly TemporaryFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, "all.ndjson");

    public void Dispose()
    {
        _harness.Dispose();
        _folder.Dispose();
    }

    [Slow]
    [Theory]
    [InlineData(10, false)] // The export fails before any line is sent.
    [InlineData(100_000, true)]
    public async Task Interrupted_export_names_the_unresponsive_member(int valueBytes, bool hasStarted)
    {
        await using var server = StartScriptedServer(valueBytes);

        var result = await AdminCommandFixture.RunAsync(null, "backup", "--export", "--out", FilePath, "--url", server.Url);

        Assert.Equal(1, result.Code);
        Assert.Matches($"^{ExpectedCause}, .* --partial ", result.Errors);
        Assert.Equal(hasStarted, result.Errors.Contains("Nothing was written", StringComparison.Ordinal));
        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    [Slow]
    [Fact]
    public async Task Export_continues_if_the_remaining_members_are_enough()
    {
        await using var server = StartScriptedServer(valueBytes: 10, lostNodes: "B");

        var result = await AdminCommandFixture.RunAsync(
            null, "backup", "--export", "--out", FilePath, "--url", server.Url);

        Assert.Equal((0, 2), (result.Code, File.ReadLines(FilePath).Count()));
        Assert.StartsWith("4 of 5 members responded, which is enough", result.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Interrupted_download_cannot_be_restored()
    {
        await using var server = StartScriptedServer(valueBytes: 100_000);
        await using (var file = File.Create(FilePath))
        {
            await using var lines = await server.Client.GetStreamAsync(new Uri("/api/v1/export", UriKind.Relative), TestContext.Current.CancellationToken);
            await Assert.ThrowsAsync<HttpIOException>(() => lines.CopyToAsync(file, TestContext.Current.CancellationToken));
        }

        var result = await AdminCommandFixture.RunAsync(null, "restore", "--file", FilePath, "--url", server.Url);

        var error = Assert.Single(JsonElement.Parse(File.ReadLines(FilePath).Last()).EnumerateObject());
        Assert.Equal("error", error.Name);
        Assert.Matches($@"^{ExpectedCause}, .* \?partial=true ", error.Value.GetString());
        Assert.Equal(1, result.Code);
        Assert.StartsWith("Line 3 of all.ndjson: The export was interrupted", result.Errors, StringComparison.Ordinal);
        // The log entry must not contain a stack trace.
        Assert.DoesNotContain('\n', Assert.Single(server.Log.Messages, text => text.Contains(ExpectedCause, StringComparison.Ordinal)));
    }

    private ScriptedServer StartScriptedServer(int valueBytes, string lostNodes = "BCD")
    {
        var value = TestRows.CreateValue(new string('v', valueBytes));
        var rows = new ClusterRowsStub((node, query, _) => Task.FromResult(
            query.After is null ? new RowPage([new(TestRows.ToKey("a"), value), new(TestRows.ToKey("b"), value)], IsLast: false)
            : lostNodes.Contains(node.Value, StringComparison.Ordinal) ? null
            : new RowPage([], IsLast: true)));
        var server = new ScriptedServer(new ScriptedSession(_harness.Main, _ => throw new NotSupportedException()) { Rows = rows });
        server.UseKestrel(0);
        server.StartServer();
        return server;
    }

    private sealed class ScriptedServer(IRunRegistry runs) : ServerFixture
    {
        public RecordingLoggerProvider Log { get; } = new();

        public string Url => ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority);

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton(runs));
            builder.ConfigureLogging(logs => logs.AddProvider(Log));
        }
    }
}

// Tests the content and format of the server log, which must not reveal values, keys or tokens.
using System.Diagnostics.Tracing;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.RateLimiting;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Networking;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Telemetry;

public sealed class ServerLoggingTests : IDisposable
{
    private const string SecretMarker = "do-not-tell";
    private const string Token = "token-" + SecretMarker;
    private static readonly string[] Secrets = ["token-" + SecretMarker, "value-" + SecretMarker, "secret-" + SecretMarker];

    private readonly TemporaryFolder _folder = new();
    private readonly RecordingLoggerProvider _log = new();

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Startup_log_distinguishes_the_client_and_peer_ports()
    {
        await using var app = BuildServer();
        app.Services.GetRequiredService<ILoggerFactory>().AddProvider(_log);
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
        var address = app.Urls.Single();
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));

        string FindEntry(string prefix) => Assert.Single(_log.Messages, text => text.StartsWith(prefix, StringComparison.Ordinal)).TrimEnd();
        Assert.EndsWith(address, FindEntry("Now listening on"), StringComparison.Ordinal);
        Assert.DoesNotContain(address, FindEntry("Listening for node-to-node traffic"), StringComparison.Ordinal);
        FindEntry("Application started");
    }

    [Slow]
    [Fact]
    public async Task Trace_level_application_logs_contain_no_values_keys_or_tokens()
    {
        await using var app = BuildServer(
            "--DynamoKv:Security:ClusterSecret=secret-" + SecretMarker, "--Logging:LogLevel:Default=Trace",
            "--Logging:LogLevel:Microsoft.AspNetCore=Trace");
        app.Services.GetRequiredService<ILoggerFactory>().AddProvider(_log);
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.First()) };
        await SendSampleRequestsAsync(client, Token);
        await SendSampleRequestsAsync(client, "wrong-" + Token);
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));

        Assert.Contains(_log.Entries, line => line.Category == "DynamoKv.Security" && line.Text.Contains("unknown access token", StringComparison.Ordinal));
        Assert.True(_log.Entries.Count > 50, "Expected trace-level logging to be enabled.");
        Assert.DoesNotContain(_log.Entries, line => line.Category.StartsWith("DynamoKv", StringComparison.Ordinal) && line.Text.Contains(SecretMarker, StringComparison.Ordinal));
        // Framework logs are off by default. They contain request paths, and therefore keys, but never values or
        // tokens.
        Assert.Empty(_log.Entries.Where(line => Secrets.Any(secret => line.Text.Contains(secret, StringComparison.Ordinal))).Select(line => line.Category + ": " + line.Text));
    }

    [Slow]
    [Fact]
    public async Task Node_logs_that_seeds_added_after_its_first_start_are_ignored()
    {
        foreach (var arguments in (string[][])[[], ["--seeds=http://127.0.0.1:9"]])
        {
            await using var app = BuildServer(arguments);
            app.Services.GetRequiredService<ILoggerFactory>().AddProvider(_log);
            await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
            await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));
            Assert.Equal(arguments.Length, _log.Entries.Count(line => line.Text.Contains("ignoring its seeds", StringComparison.Ordinal)));
        }
    }

    [Fact]
    public void Security_and_network_events_use_separate_log_categories()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log).SetMinimumLevel(LogLevel.Debug));
        var notices = new TransportNoticeLogger(logs, new RateLimitedSecurityLogger(logs, RateLimitedSecurityLogger.CreateRateLimiter()));
        notices.Write(new TransportNotice(TransportNoticeKind.CallerRefused, new NodeId("node-9"), "node-9 does not know the cluster's secret."));
        notices.Write(new TransportNotice(TransportNoticeKind.Lost, new NodeId("node-2"), "node-2 can't be reached."));

        Assert.Equal("node-9 does not know the cluster's secret.", Assert.Single(_log.Entries, line => line.Category == "DynamoKv.Security").Text.Split(": ")[1].TrimEnd());
        Assert.Single(_log.Entries, line => line.Category == "DynamoKv.Network");
    }

    [Fact]
    public void Repeated_telemetry_export_failure_is_logged_once()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log));
        using var notice = new TestExporterListener(logs.CreateLogger<OtlpExportFailureLogger>());
        using var exporter = new EventSource(TestExporterListener.TestSourceName);
        exporter.Write("refused", new EventSourceOptions { Level = EventLevel.Error }, new { Why = "nobody listens there" });
        exporter.Write("refused", new EventSourceOptions { Level = EventLevel.Error }, new { Why = "nobody listens there" });
        Assert.Contains("nobody listens there", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejected_unidentified_caller_is_logged_as_an_unknown_peer()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log));
        new TransportNoticeLogger(
            logs,
            new RateLimitedSecurityLogger(logs, RateLimitedSecurityLogger.CreateRateLimiter())).Write(
                new TransportNotice(TransportNoticeKind.CallerRefused, null, "It was refused."));
        Assert.Equal("CallerRefused (peer unknown): It was refused.", Assert.Single(_log.Entries).Text.TrimEnd());
    }

    [Fact]
    [Limit("Logged request rejections")]
    public void Security_log_is_rate_limited()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log));
        using var limiter = new FixedWindowRateLimiter(new FixedWindowRateLimiterOptions { PermitLimit = 2, Window = TimeSpan.FromTicks(1), AutoReplenishment = false });
        var securityLog = new RateLimitedSecurityLogger(logs, limiter);
        for (var count = 0; count < 5; count++)
        {
            securityLog.Write(log => SecurityLogMessages.SignInFailed(log, null, "no"));
        }

        Assert.Equal(2, _log.Entries.Count);

        limiter.TryReplenish();
        securityLog.Write(log => SecurityLogMessages.SignInFailed(log, null, "no"));
        Assert.Equal(4, _log.Entries.Count);
        Assert.Contains(_log.Entries, line => line.Text.StartsWith("Suppressed 3 ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task JSON_formatter_setting_writes_log_entries_as_JSON()
    {
        await using var app = BuildServer("--Logging:Console:FormatterName=json");
        using var line = JsonDocument.Parse(FormatLogEntry(app, "state"));
        Assert.Equal(("DynamoKv.Security", "Warning"), (line.RootElement.GetProperty("Category").GetString(), line.RootElement.GetProperty("LogLevel").GetString()));
        Assert.EndsWith("Z", line.RootElement.GetProperty("Timestamp").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", @"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z warn: DynamoKv\.Security\[1\] two lines$")]
    [InlineData("--Logging:Console:FormatterOptions:TimestampFormat=HH ", @"^\d\d warn: DynamoKv\.Security\[1\] two lines$")]
    [InlineData("--Logging:Console:FormatterOptions:SingleLine=false", @"^\d{4}-\S+Z warn: DynamoKv\.Security\[1\]\s+two\s+lines$")]
    public async Task Log_entries_are_single_timestamped_lines_by_default(string option, string expected)
    {
        await using var app = BuildServer([.. new[] { "--Logging:Console:FormatterOptions:ColorBehavior=Disabled", option }.Where(argument => argument.Length > 0)]);
        Assert.Matches(expected, FormatLogEntry(app, $"two{Environment.NewLine}lines").TrimEnd());
    }

    private static string FormatLogEntry(WebApplication app, string message)
    {
        var formatter = app.Services.GetServices<ConsoleFormatter>()
            .Single(one => one.Name == app.Services.GetRequiredService<IOptions<ConsoleLoggerOptions>>().Value.FormatterName);
        using var text = new StringWriter();
        formatter.Write(new LogEntry<string>(LogLevel.Warning, "DynamoKv.Security", 1, message, null, (state, _) => state), null, text);
        return text.ToString();
    }

    private WebApplication BuildServer(params string[] arguments) => DynamoKvServer.Build([.. CommandLine.ParseArguments(
    [
        "node", "--id=node-1", "--port=0", $"--data={_folder.Path}", "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1",
        $"--DynamoKv:Security:Tokens:0:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Token)))}",
        "--DynamoKv:Security:Tokens:0:Scopes=read,write,admin", .. arguments,
    ]).Arguments]);

    private static async Task SendSampleRequestsAsync(HttpClient client, string token)
    {
        var (path, json) = ($"/api/v1/data/key-{SecretMarker}", $"{{\"value\":\"value-{SecretMarker}\"}}");
        (HttpMethod Method, string Path, string? Body)[] requests =
        [
            (HttpMethod.Put, path, json), (HttpMethod.Get, path, null),
            (HttpMethod.Put, path, $"{{\"value\":\"value-{SecretMarker}\", wrong}}"),
            (HttpMethod.Get, path + "?nothing=" + SecretMarker, null),
            (HttpMethod.Post, "/api/v1/data:batch",
                $"{{\"op\":\"put\",\"key\":\"key-{SecretMarker}\",\"value\":\"value-{SecretMarker}\"}}\n"),
            (HttpMethod.Get, $"/api/v1/keys?prefix={SecretMarker}", null),
            (HttpMethod.Get, $"/api/v1/keys/key-{SecretMarker}/replicas", null),
            (HttpMethod.Get, $"/riak/bucket-{SecretMarker}/key-{SecretMarker}", null),
            (HttpMethod.Get, $"/api/v1/nothing/{SecretMarker}", null),
            (HttpMethod.Get, $"/nothing/{SecretMarker}", null), (HttpMethod.Get, "/api/v1/export", null), (HttpMethod.Get, "/api/v1/backup", null), (HttpMethod.Delete, path, null),
        ];
        foreach (var (method, where, body) in requests)
        {
            var type = where.EndsWith("batch", StringComparison.Ordinal) ? "application/x-ndjson" : "application/json";
            using var request = new HttpRequestMessage(method, where) { Content = body is null ? null : ServerFixture.CreateTextContent(body, type) };
            request.Headers.Add("Authorization", "Bearer " + token);
            using var response = await WithTimeout(client.SendAsync(request));
        }

        using var form = new FormUrlEncodedContent([KeyValuePair.Create("token", token)]);
        using var signedIn = await WithTimeout(client.PostAsync(new Uri("/sign-in", UriKind.Relative), form));
    }

    /// <summary>Listens to a test-only event source, so exporters started by other tests do not interfere.</summary>
    private sealed class TestExporterListener(ILogger<OtlpExportFailureLogger> log) : OtlpExportFailureLogger(log)
    {
        public const string TestSourceName = "DynamoKv-Tests-Exporter";

        protected override string SourceName => TestSourceName;
    }
}

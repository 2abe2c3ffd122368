using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Sends the same random requests along the fast path of one server and the routed path of another.</summary>
public sealed class DataPathEquivalenceTests
{
    private const int Seed = 174;
    private const int Requests = 600;

    private static readonly string[] Keys =
    [
        "plain", "user:123/cart", "a b+c", "100%", "ünï/😀", "a/../b", "?x=1#y", "data:batch", new('k', 1_024),
        new('k', 1_025),
    ];

    // Every write waits for all replicas, so that no response depends on timing.
    private static readonly string[] Options =
    [
        "sloppy=false", "sloppy=True", "sloppy=maybe", "timeout_ms=20000", "timeout_ms=0", "w=3", "W=3", "w=4", "pw=2",
        "r=1", "r=3", "pr=2", "raw=true", "ttl_seconds=31000000", "ttl_seconds=-1", "expires_at_ms=1", "unknown=1",
    ];

    // These depend on the time, or on the replica that responded first.
    private static readonly string[] VariableFields =
    [
        "timestamp", "event_count", "dot", "context", "vector_clock", "siblings", "coordinator", "replication_result",
        "replication_nodes", "expires_at", "expires_at_ms", "quorum_responses", "responding_nodes",
    ];

    [Fact]
    public async Task Both_paths_give_the_same_responses_logs_and_metrics()
    {
        await using RecordingServer fast = new("/api/v1/data/"), routed = new("/api/v1/runs/main/data/");
        var (random, statuses) = (new DeterministicRandom(Seed), new HashSet<int>());
        for (var number = 0; number < Requests; number++)
        {
            var request = CreateRequest(random, number);
            var (expected, actual) = (await routed.SendAsync(request), await fast.SendAsync(request));
            Assert.Equal($"{request}: {Describe(expected)}", $"{request}: {Describe(actual)}");
            statuses.Add(actual.Status);
        }

        Assert.Superset(new HashSet<int> { 200, 304, 400, 404, 412 }, statuses);
        Assert.NotEmpty(fast.ListEngineRequests());
        Assert.Equal(routed.ListEngineRequests(), fast.ListEngineRequests());
        Assert.Equal(routed.Log, fast.Log);
        Assert.NotEmpty(await fast.ReadOperationCountsAsync());
        Assert.Equal(await routed.ReadOperationCountsAsync(), await fast.ReadOperationCountsAsync());
    }

    private static DataRequest CreateRequest(DeterministicRandom random, int number)
    {
        T Pick<T>(params T[] items) => items[random.NextInt32(items.Length)];
        var method = Pick(HttpMethod.Get, HttpMethod.Get, HttpMethod.Put, HttpMethod.Put, HttpMethod.Delete);
        var query = string.Join('&', Enumerable.Range(0, Pick(0, 0, 1, 1, 2)).Select(_ => Pick(Options)));
        return new(method, Pick(Keys), query, Pick(null, null, null, "If-Match", "If-None-Match"))
        {
            Tag = Pick(null, null, "*", "\"other\"", "malformed"),
            Body = method == HttpMethod.Put ? $$"""{"value": "v{{number}}"}""" : null,
            MediaType = Pick("application/json", "text/plain"),
        };
    }

    private static string Describe(BufferedResponse response)
    {
        var body = response.Text;
        if (response.MediaType is "application/json" or "application/problem+json")
        {
            var json = JsonNode.Parse(body)!.AsObject();
            body = string.Join(
                ", ", json.Select(field => VariableFields.Contains(field.Key) ? field.Key : $"{field.Key}: {field.Value}"));
        }

        return $"{response.Status} {response.MediaType} {string.Join(' ', response.Headers.Keys.Order())} {body}";
    }

    private sealed record DataRequest(HttpMethod Method, string Key, string Query, string? Condition)
    {
        /// <summary>The condition's value, or null for the key's last ETag.</summary>
        public string? Tag { get; init; }

        public string? Body { get; init; }

        public string MediaType { get; init; } = "";
    }

    private sealed class RecordingServer(string prefix) : ServerFixture, ILoggerProvider
    {
        private readonly Dictionary<string, string> _tags = [];

        public ConcurrentQueue<string> Log { get; } = new();

        public async Task<BufferedResponse> SendAsync(DataRequest request)
        {
            var response = await SendAsync(
                request.Method, $"{prefix}{Uri.EscapeDataString(request.Key)}?{request.Query}".TrimEnd('?'),
                request.Body is null ? null : CreateTextContent(request.Body, request.MediaType),
                request.Condition is { } header ? [(header, request.Tag ?? _tags.GetValueOrDefault(request.Key, "*"))] : []);
            if (response.Headers.TryGetValue("ETag", out var tag))
            {
                _tags[request.Key] = tag;
            }

            return response;
        }

        /// <summary>Lists the requests for the test's keys in the run's event log.</summary>
        public List<string> ListEngineRequests() =>
        [
            .. Runs.Main.ReadLog(1, int.MaxValue).Select(entry => entry.What).OfType<TraceEvent.RequestEntered>()
                .Select(entered => entered.Request).Where(request => Keys.Contains(request.Key.Text))
                .Select(request => $"{request.Kind} {request.Key} {request.Options}"),
        ];

        public async Task<string[]> ReadOperationCountsAsync() =>
        [
            .. (await Client.GetStringAsync("/metrics")).Split('\n')
                .Where(line => line.StartsWith("dynamokv_operations_total", StringComparison.Ordinal)).Order(),
        ];

        public ILogger CreateLogger(string categoryName) => new WarningLogger(Log);

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton<ILoggerProvider>(this)
                .AddSingleton(Simulation with { Quorum = new Quorum(3, 2, 3) }));
        }
    }

    private sealed class WarningLogger(ConcurrentQueue<string> lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                lines.Enqueue(formatter(state, exception));
            }
        }
    }
}

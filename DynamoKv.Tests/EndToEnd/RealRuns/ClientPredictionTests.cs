using DynamoKv.Client;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Processes;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.RealRuns.Workloads;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;

namespace DynamoKv.Tests.RealRuns;

/// <summary>Compares the failures of simulated clients with those of the real client on real processes.</summary>
[Collection(ProcessCollection.Name)]
public sealed class ClientPredictionTests(ITestOutputHelper output)
{
    private const int Rate = 25;
    private const int FaultStart = 3;
    private const int End = 19;
    private const int Retries = 3;

    // Long enough that a busy machine causes no timeouts of its own.
    private const int TimeoutSeconds = 2;

    // The fault outlasts the requests that are in flight at the end.
    private const int Healed = End + TimeoutSeconds + 1;

    private static readonly Load[] Loads = [new("put", 1), new("put", 10), new("get", 1)];

    [Theory]
    [InlineData("pause: { node: C }")]
    [InlineData("crash: { node: C }")]
    [InlineData("partition: { shape: isolate, node: C }")]
    public async Task Failure_shares_agree_within_a_factor_of_two_or_one_percentage_point(string fault)
    {
        Requires.Linux("pausing a process");
        var token = TestContext.Current.CancellationToken;
        var file = CreateScenario(fault, Loads[0]);
        var timeline = FaultTimeline.Resolve(file, file.Seed);
        await using var cluster = await ScenarioCluster.StartAsync(file, file.Seed, [], new ScenarioMachine(), token);
        var clock = new RealRunClock(TimeProvider.System);
        var faults = new RealFaultDriver(cluster, timeline, clock);
        using var warmUp = new RealWorkloadDriver(file, file.Seed, cluster, timeline, clock);
        await Task.WhenAll(warmUp.WarmUpAsync(token), faults.WarmUpAsync(token));

        clock.Start();
        var measuring = Task.WhenAll(Loads.Select(load => MeasureAsync(load, cluster, clock, token)));
        await Task.WhenAll(measuring, faults.RunAsync(token));

        var shares = Loads.Zip(await measuring, (load, real) => (load, real, simulated: Simulate(fault, load))).ToList();
        shares.ForEach(one => output.WriteLine($"{one.load}: real {one.real:P2}, simulated {one.simulated:P2}"));
        Assert.All(shares, one => Assert.True(
            Math.Abs(one.real - one.simulated) <= Math.Max(0.01, Math.Min(one.real, one.simulated))));
    }

    private static ScenarioFile CreateScenario(string fault, Load load) => ScenarioReader.Require($$"""
        dynamokv: 1
        name: prediction
        until: {{Healed}}s
        cluster: { profile: production, nodes: 3, timeout: 3s, quorum: { sloppy: false } }
        network: { latency: 1ms }
        workload:
          clients: auto
          stop: {{End}}s
          rate: { open: {{Rate}}/s, arrivals: uniform }
          keys: { count: 100000 }
          mix: { {{load.Operation}}: 1 }
          put: { context: none }
          retry:
            policy: dotnet_client
            max: {{Retries}}
            timeout: {{TimeoutSeconds}}s
            backoff: 100ms
            instances: {{load.Instances}}
        faults: [ { id: out, at: {{FaultStart}}s, for: {{Healed - FaultStart}}s, {{fault}} } ]
        """);

    private static double Simulate(string fault, Load load)
    {
        using var run = RunClientScenario(CreateScenario(fault, load).ToScenario(), Healed * 1000);
        return run.ClientRecords.Where(record => record.Intended >= AtSecond(FaultStart))
            .GroupBy(record => record.Intent)
            .Average(attempts => attempts.Any(attempt => attempt.Outcome == ClientOutcome.Done) ? 0 : 1);
    }

    private static async Task<double> MeasureAsync(
        Load load, ScenarioCluster cluster, RealRunClock clock, CancellationToken cancellationToken)
    {
        var options = new DynamoKvClientOptions
        {
            AttemptTimeout = TimeSpan.FromSeconds(TimeoutSeconds),
            Retry = { MaxAttempts = Retries + 1 },
        };
        cluster.Nodes.Select(cluster.AddressOf).ToList().ForEach(options.Nodes.Add);
        var clients = Enumerable.Range(0, load.Instances).Select(_ => new DynamoKvClient(options)).ToList();
        try
        {
            var successes = await Task.WhenAll(Enumerable.Range(1, (End * Rate) - 1).Select(async number =>
            {
                await clock.WaitUntilAsync(AtSecond((double)number / Rate), cancellationToken);
                var key = $"{load.Operation}-{load.Instances}-{number}";
                return await TrySendAsync(clients[number % clients.Count], load, key, cancellationToken);
            }));
            return successes.Skip((FaultStart * Rate) - 1).Average(isDone => isDone ? 0 : 1);
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
        }
    }

    private static async Task<bool> TrySendAsync(
        DynamoKvClient client, Load load, string key, CancellationToken cancellationToken)
    {
        try
        {
            if (load.Operation == "get")
            {
                await client.GetAsync(key, options: null, cancellationToken);
                return true;
            }

            var write = await client.PutAsync(
                KeyContext.Blind(key), BinaryData.FromString("value"), options: null, cancellationToken);
            return write.Outcome == WriteOutcome.Applied;
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }

    private static Instant AtSecond(double seconds) => Instant.After(TimeSpan.FromSeconds(seconds));

    private sealed record Load(string Operation, int Instances);
}

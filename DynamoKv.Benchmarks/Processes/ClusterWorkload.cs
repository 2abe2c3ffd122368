using System.Collections.Concurrent;
using System.Diagnostics;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// Runs clients against a real cluster and then verifies that no acknowledged write is lost, no deleted value
/// reappears, no dot identifies two values, and all replicas converge. Two independent checks are used: each client's
/// model of its own keys, and the history checkers that also check simulated runs.
/// </summary>
public sealed class ClusterWorkload : IDisposable
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromSeconds(90);

    private readonly RealCluster _cluster;
    private readonly CancellationTokenSource _stopSource = new();
    private readonly DotUniquenessChecker _dotChecker = new();
    private readonly ChaosHistoryRecorder _history = new();
    private readonly ChaosClient[] _clients;
    private readonly Task[] _clientTasks;

    /// <summary>Starts the clients.</summary>
    /// <param name="cluster">The cluster under test.</param>
    /// <param name="name">The key prefix, which must be unique among the workloads of a cluster.</param>
    /// <param name="clientCount">The number of clients.</param>
    /// <param name="seed">The seed for the clients' random choices.</param>
    public ClusterWorkload(RealCluster cluster, string name, int clientCount, ulong seed)
    {
        _cluster = cluster;
        var root = new DeterministicRandom(seed);
        _clients = [.. Enumerable.Range(1, clientCount).Select(number => new ChaosClient(cluster, $"{name}-{number}", root.Stream($"client/{number}"), _dotChecker, _history))];
        _clientTasks = [.. _clients.Select(client => Task.Run(() => client.RunAsync(_stopSource.Token)))];
    }

    /// <summary>The number of requests that have completed with a known outcome.</summary>
    public int CompletedRequests => _clients.Sum(client => client.Metrics.CompletedRequests);

    public int InFlightRequests => _clients.Sum(client => client.Metrics.InFlightRequests);

    /// <summary>Waits until the specified number of additional requests have completed.</summary>
    /// <exception cref="TimeoutException">The requests did not complete within 30 seconds.</exception>
    public async Task WaitForRequestsAsync(int requests)
    {
        var goal = CompletedRequests + requests;
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(10));
        for (var watch = Stopwatch.StartNew(); CompletedRequests < goal; await pollTimer.WaitForNextTickAsync())
        {
            if (watch.Elapsed > TimeSpan.FromSeconds(30))
            {
                throw new TimeoutException($"The clients completed only {CompletedRequests} of {goal} requests within {watch.Elapsed.TotalSeconds:0} s.");
            }
        }
    }

    /// <summary>Stops the clients and verifies the data. All nodes must be up and all faults healed.</summary>
    public async Task<ClusterWorkloadReport> StopAndVerifyAsync()
    {
        await _stopSource.CancelAsync();
        await Task.WhenAll(_clientTasks);
        var quiescentFrom = _history.Now;
        var problems = new ConcurrentBag<string>();
        await Parallel.ForEachAsync(
            _clients.SelectMany(client => client.KeyStates.Select(record => (client, record))),
            new ParallelOptions { MaxDegreeOfParallelism = 4 },
            async (one, _) =>
            {
                if (await VerifyKeyAsync(one.client, one.record) is { } problem)
                {
                    problems.Add(problem);
                }
            });
        return new ClusterWorkloadReport(
            CompletedRequests, _clients.Sum(client => client.Metrics.FailedRequests), _clients.Sum(client => client.KeyStates.Sum(record => record.AcknowledgedWriteCount)),
            _dotChecker.DistinctVersionCount, _clients.Max(client => client.Metrics.MaxLatency),
            [.. problems, .. _dotChecker.Violations, .. _history.FindViolations(quiescentFrom)]);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _stopSource.Cancel();
        foreach (var client in _clients)
        {
            client.Dispose();
        }

        _stopSource.Dispose();
    }

    private async Task<string?> VerifyKeyAsync(ChaosClient client, ExpectedKeyState record)
    {
        if (!await ReplicaApiInspector.WaitForConvergenceAsync(_cluster, record.Key, ConvergenceTimeout))
        {
            return $"The replicas of key '{record.Key}' still differ {ConvergenceTimeout.TotalSeconds:0} s after the last fault.";
        }

        foreach (var node in _cluster.Nodes)
        {
            var (values, error) = await client.ReadWithRetryAsync(node.ClientAddress, record.Key, ConvergenceTimeout);
            if (values is null)
            {
                return $"{node.Id} still cannot serve key '{record.Key}' {ConvergenceTimeout.TotalSeconds:0} s after the last fault: {error}.";
            }

            if (record.Validate(values) is { } problem)
            {
                return $"{problem} Replica contents: {await ReplicaApiInspector.GetReplicasJsonAsync(_cluster, record.Key)}";
            }
        }

        return null;
    }
}

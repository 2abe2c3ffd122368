namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// Kills, pauses and restarts the processes of a real cluster under load. Only one node is down at a time, so the
/// others keep a quorum.
/// </summary>
/// <param name="cluster">The cluster under test.</param>
/// <param name="seed">The seed that selects the faults and their targets.</param>
/// <param name="maxRequestsWhileDown">The upper bound on the number of requests to wait for while a node is down.</param>
public sealed class ProcessChaosRunner(RealCluster cluster, ulong seed, int maxRequestsWhileDown = 300)
{
    private readonly DeterministicRandom _random = new DeterministicRandom(seed).Stream("faults");
    private int _killCount;
    private int _pauseCount;
    private int _terminationCount;

    /// <summary>
    /// Injects one pause and one graceful shutdown, then random faults until the requested number of kills is reached.
    /// </summary>
    public async Task<ProcessChaosReport> RunAsync(int kills, int clientCount)
    {
        using var load = new ClusterWorkload(cluster, "storm", clientCount, seed);
        await load.WaitForRequestsAsync(50);
        await PauseAsync(load);
        await TerminateAsync(load);
        while (_killCount < kills)
        {
            await InjectRandomFaultAsync(load);
        }

        return new ProcessChaosReport(_killCount, _pauseCount, _terminationCount, await load.StopAndVerifyAsync());
    }

    private Task InjectRandomFaultAsync(ClusterWorkload load) => _random.NextInt32(10) switch
    {
        0 => PauseAsync(load),
        1 => TerminateAsync(load),
        _ => KillAsync(load),
    };

    private async Task PauseAsync(ClusterWorkload load)
    {
        _pauseCount++;
        var node = PickRandomNode();
        await node.PauseAsync();
        await load.WaitForRequestsAsync(_random.NextInt32(maxRequestsWhileDown));
        await node.ResumeAsync();
        await load.WaitForRequestsAsync(_random.NextInt32(maxRequestsWhileDown / 3));
    }

    private async Task TerminateAsync(ClusterWorkload load)
    {
        _terminationCount++;
        var node = PickRandomNode();
        await node.TerminateAsync();
        await RestartAsync(node, load);
    }

    private async Task KillAsync(ClusterWorkload load)
    {
        _killCount++;
        var node = PickRandomNode();
        await node.KillAsync();
        await RestartAsync(node, load);
    }

    private async Task RestartAsync(RealNode node, ClusterWorkload load)
    {
        await load.WaitForRequestsAsync(_random.NextInt32(maxRequestsWhileDown));
        await node.StartAsync();
        await load.WaitForRequestsAsync(_random.NextInt32(maxRequestsWhileDown / 3));
    }

    private RealNode PickRandomNode() => cluster.Nodes[_random.NextInt32(cluster.Nodes.Count)];
}

using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace ClientCheck;

/// <summary>Runs four clients on one counter and one set while nodes are killed, then checks both values.</summary>
internal sealed class KillRound : IDisposable
{
    private const int WriterCount = 4;
    private const int ChangesPerPhase = 25;

    private readonly LocalCluster _cluster;
    private readonly string _name;
    private readonly ExpectedState _expected = new();
    private readonly Writer[] _writers;

    public KillRound(LocalCluster cluster, string name)
    {
        (_cluster, _name) = (cluster, name);
        _writers = [.. Enumerable.Range(1, WriterCount).Select(
            number => new Writer($"client-{number}", CreateOptions(number), CounterKey, SetKey, _expected))];
    }

    private string CounterKey => $"{_name}/counter";

    private string SetKey => $"{_name}/set";

    public async Task RunAsync(IEnumerable<LocalNode> victims, CancellationToken cancellationToken)
    {
        var kills = await KillUnderLoadAsync(victims, cancellationToken);
        Console.WriteLine($"{_name}: {kills} kills; {_writers.Sum(writer => writer.Applied)} operations applied, "
            + $"{_writers.Sum(writer => writer.Unknown)} unknown, {_writers.Sum(writer => writer.Failed)} failed.");

        foreach (var writer in _writers)
        {
            await Poll.UntilNoProblemAsync(() => writer.FlushAsync(cancellationToken), cancellationToken);
        }

        foreach (var node in _cluster.Nodes)
        {
            await Poll.UntilNoProblemAsync(() => FindDifferenceAsync(node, cancellationToken), cancellationToken);
        }

        Console.WriteLine($"{_name}: through every node, {_expected}.");
    }

    public void Dispose()
    {
        foreach (var writer in _writers)
        {
            writer.Dispose();
        }
    }

    private DynamoKvClientOptions CreateOptions(int writerNumber)
    {
        var options = new DynamoKvClientOptions();
        foreach (var address in _cluster.Addresses)
        {
            options.Nodes.Add(address);
        }

        // Retries hide almost every kill, so half of the clients do not retry, and see unknown and failed changes.
        if (writerNumber % 2 == 0)
        {
            options.Retry.MaxAttempts = 1;
        }

        return options;
    }

    private async Task<int> KillUnderLoadAsync(IEnumerable<LocalNode> victims, CancellationToken cancellationToken)
    {
        using var stop = new CancellationTokenSource();
        var running = _writers.Select(writer => Task.Run(() => writer.RunAsync(stop.Token))).ToArray();
        var kills = 0;
        try
        {
            await WaitForChangesAsync(running, cancellationToken);
            foreach (var node in victims)
            {
                node.Kill();
                kills++;
                await WaitForChangesAsync(running, cancellationToken);
                await node.StartAsync(cancellationToken);
                await WaitForChangesAsync(running, cancellationToken);
            }
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running).WaitAsync(Poll.Deadline, CancellationToken.None);
        }

        return kills;
    }

    /// <summary>Waits until every client has applied more changes, which requires failover if a node is down.</summary>
    private Task WaitForChangesAsync(Task[] running, CancellationToken cancellationToken)
    {
        var goals = _writers.Select(writer => writer.Applied + ChangesPerPhase).ToArray();
        return Poll.UntilNoProblemAsync(FindProblemAsync, cancellationToken);

        async Task<string?> FindProblemAsync()
        {
            await Task.WhenAll(running.Where(task => task.IsFaulted));
            return _writers.Where((writer, index) => writer.Applied < goals[index])
                .Select(writer => $"A client applied too few changes. Its last error: {writer.LastError}")
                .FirstOrDefault();
        }
    }

    /// <summary>Reads with new handles, because the writers' handles remember their own changes.</summary>
    private async Task<string?> FindDifferenceAsync(LocalNode node, CancellationToken cancellationToken)
    {
        node.ThrowIfExited();
        using var client = new DynamoKvClient(node.Address);
        return _expected.FindDifference(
            await new SharedCounter(client, CounterKey).GetAsync(cancellationToken),
            await new SharedSet(client, SetKey).GetAsync(cancellationToken));
    }
}

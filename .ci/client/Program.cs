// Uses the DynamoKv.Client package against three real nodes while they are killed and restarted.
// Exit codes: 0 if every check passed, 1 if any failed, 2 for invalid arguments.
using System.Runtime.InteropServices;
using ClientCheck;

if (args is not [var tool, var killsText, var cartService, var sessionService]
    || !int.TryParse(killsText, out var kills) || kills < 1)
{
    Console.Error.WriteLine(
        "Usage: ClientCheck <dynamokv> <number of kills, at least 1> <CartService.dll> <SessionService.dll>");
    return 2;
}

// A signal cancels the run instead of ending the process, so that the nodes are still stopped.
using var interrupted = new CancellationTokenSource();
using var onInterrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Interrupt);
using var onTerminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Interrupt);
using var cluster = new LocalCluster(tool);
try
{
    await cluster.StartAsync(interrupted.Token);
    await GeneratedJsonCheck.RunAsync(cluster.Nodes[0].Address, interrupted.Token);

    // A round kills each node once. Each round uses new keys, so that a long run stays within the value size limit.
    foreach (var (index, victims) in Enumerable.Range(0, kills).Chunk(cluster.Nodes.Count).Index())
    {
        using var round = new KillRound(cluster, $"round-{index + 1}");
        await round.RunAsync(cluster.Nodes.Take(victims.Length), interrupted.Token);
    }

    await new CommandLineCheck(tool, cluster.Addresses).RunAsync(interrupted.Token);
    await SessionServiceCheck.RunAsync(sessionService, cluster, interrupted.Token);
    await CartServiceCheck.RunAsync(cartService, cluster, interrupted.Token);
    return 0;
}
catch (Exception exception)
{
    // An unhandled exception would end the process without disposing the cluster.
    Console.Error.WriteLine(exception is CheckFailedException ? exception.Message : exception.ToString());
    foreach (var node in cluster.Nodes)
    {
        Console.Error.WriteLine($"Last output of {node.Id}:\n{node.RecentOutput}");
    }

    return 1;
}

void Interrupt(PosixSignalContext signal)
{
    signal.Cancel = true;
    interrupted.Cancel();
}

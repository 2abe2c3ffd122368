using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// The command "cluster": starts the nodes as founders of one cluster, says where they are, and stops them all when it
/// is told to stop. Each node holds on to this process: should it be killed, they stop by themselves.
/// </summary>
internal static class ClusterVerb
{
    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(12);

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);

    /// <summary>Runs until it is told to stop, or no node is left; gives the exit code.</summary>
    /// <exception cref="SettingException">When a node could not start: then none is started.</exception>
    public static async Task<int> RunAsync(StartArguments order, TextWriter output)
    {
        var (options, isJson, ports) = Check(order);
        var told = new ClusterOutput(output, isJson);
        using var stop = new CancellationTokenSource();
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => Stop(signal, stop));
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal => Stop(signal, stop));
        var nodes = new List<Process>();
        try
        {
            for (var number = 1; number <= order.Nodes; number++)
            {
                nodes.Add(Start(order, number, ports, told));
                told.Say($"Starting node-{number} at {AddressOf(order, number)}");
            }

            var greeting = SayWhenReadyAsync(order, told, !options.Tokens.AreOff, stop.Token);
            await WaitAsync(nodes, stop.Token);
            var isToStop = stop.IsCancellationRequested;
            await stop.CancelAsync();
            await greeting;
            return isToStop ? await StopAllAsync(nodes) : DynamoKvServer.CouldNotStart;
        }
        finally
        {
            foreach (var node in nodes)
            {
                if (!node.HasExited)
                {
                    node.Kill();
                }

                node.Dispose();
            }
        }
    }

    /// <summary>
    /// For a node that is to run for long: the runtime notes changed references in its cheapest way
    /// (docs/adr/0036); it collects early what requests under way left behind (docs/adr/0036); and its compiler keeps no
    /// memory between two methods (docs/adr/0036). What the environment says counts more.
    /// </summary>
    internal static void PrepareForLong(ProcessStartInfo start)
    {
        start.Environment.TryAdd("DOTNET_GCWriteBarrier", "3");
        start.Environment.TryAdd("DOTNET_GCGen1MaxBudget", "0x600000");
        start.Environment.TryAdd("DOTNET_JitHostMaxSlabCache", "0");
    }

    private static string AddressOf(StartArguments order, int number) =>
        $"http://127.0.0.1:{order.FirstPort + number - 1}";

    private static void Stop(PosixSignalContext signal, CancellationTokenSource stop)
    {
        signal.Cancel = true; // this process ends when its nodes have
        stop.Cancel();
    }

    // What one node would say of its settings all of them would, after they have begun to look for each other.
    private static (ServerOptions Options, bool LogsJson, ClusterPorts Ports) Check(StartArguments order)
    {
        var (options, isJson) = DynamoKvServer.Check([.. CommandLine.Read([.. WordsOf(order, 1)]).Arguments]);
        var ports = new ClusterPorts(order.Nodes, order.FirstPort, options.Node!.NodeEndpoint.Port);
        ports.Require();
        WritableFolder.PrepareFor(options);
        return (options, isJson, ports);
    }

    private static async Task SayWhenReadyAsync(StartArguments order, ClusterOutput told, bool needsToken, CancellationToken stop)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var look = new PeriodicTimer(LookEvery);
        try
        {
            for (var number = 1; number <= order.Nodes;)
            {
                await look.WaitForNextTickAsync(stop);
                number += await IsReadyAsync(client, AddressOf(order, number), stop) ? 1 : 0;
            }

            told.Say($"The cluster is ready. {FirstCommands.Invitation(AddressOf(order, 1))}");
            told.Say(FirstCommands.PutAt(AddressOf(order, 1), needsToken));
            told.Say(FirstCommands.GetAt(AddressOf(order, order.Nodes), needsToken));
        }
        catch (OperationCanceledException)
        {
            // told to stop before that
        }
    }

    private static async Task<bool> IsReadyAsync(HttpClient client, string address, CancellationToken stop)
    {
        try
        {
            using var answer = await client.GetAsync(new Uri(address + "/health/ready"), stop);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // it does not listen yet
        }
    }

    private static string[] WordsOf(StartArguments order, int number)
    {
        var founders = string.Join(',', Enumerable.Range(1, order.Nodes).Select(one => $"node-{one}={AddressOf(order, one)}"));
        return ["node", $"--id=node-{number}", $"--port={order.FirstPort + number - 1}", $"--founders={founders}", "--DynamoKv:Node:StopsWithParent=true", .. order.Arguments];
    }

    private static Process Start(StartArguments order, int number, ClusterPorts ports, ClusterOutput told)
    {
        var start = SelfStart();
        // The last word counts: a node port that was named is that of the first.
        foreach (var word in WordsOf(order, number).Append($"--node-port={ports.BetweenOf(number)}"))
        {
            start.ArgumentList.Add(word);
        }

        var process = new Process { StartInfo = start };
        void Tell(object sender, DataReceivedEventArgs line)
        {
            if (line.Data is { Length: > 0 } text)
            {
                told.Tell($"node-{number}", text);
            }
        }

        process.OutputDataReceived += Tell;
        process.ErrorDataReceived += Tell;
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    // The same program: by its own executable, which an installed tool calls as it likes, or by "dotnet" and its
    // assembly.
    private static ProcessStartInfo SelfStart()
    {
        var assembly = Path.Combine(AppContext.BaseDirectory, typeof(ClusterVerb).Assembly.GetName().Name + ".dll");
        var isDotnet = Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet";
        var isOwn = !isDotnet && Assembly.GetEntryAssembly() == typeof(ClusterVerb).Assembly;
        var start = new ProcessStartInfo(isOwn || isDotnet ? Environment.ProcessPath! : "dotnet")
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Remove(CommandLine.NodeIdVariable);
        start.Environment.Remove("PORT");
        PrepareForLong(start);
        if (!isOwn)
        {
            start.ArgumentList.Add(assembly);
        }

        return start;
    }

    private static async Task WaitAsync(List<Process> nodes, CancellationToken stop)
    {
        try
        {
            await Task.WhenAll(nodes.Select(node => node.WaitForExitAsync(stop)));
        }
        catch (OperationCanceledException)
        {
            // told to stop
        }
    }

    // Their standard input ends: the word for a graceful stop.
    private static async Task<int> StopAllAsync(List<Process> nodes)
    {
        using var patience = new CancellationTokenSource(StopWithin);
        foreach (var node in nodes.Where(node => !node.HasExited))
        {
            node.StandardInput.Close();
        }

        await WaitAsync(nodes, patience.Token);
        return nodes.TrueForAll(node => node is { HasExited: true, ExitCode: 0 }) ? 0 : DynamoKvServer.CouldNotStart;
    }
}

using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.Cli.Cluster;

/// <summary>
/// Runs a cluster on this machine, with one child process per founding node. A node stops when its standard input
/// closes, so the nodes also stop if this process is killed.
/// </summary>
/// <param name="FirstPort">The HTTP port of the first node.</param>
/// <param name="Settings">The settings passed to every node, as --key=value.</param>
internal sealed record LocalCluster(int NodeCount, int FirstPort, IReadOnlyList<string> Settings)
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    // Warnings and errors, plus the messages that report the end of a problem, such as a node that is reachable again.
    private static readonly string[] QuietLogLevels =
        ["--Logging:LogLevel:Default=Warning", $"--Logging:LogLevel:{typeof(ClusterHealthLogger).FullName}=Information"];

    /// <summary>Runs until SIGINT or SIGTERM arrives, or until every node has exited. Returns the exit code.</summary>
    /// <exception cref="SettingException">A setting is invalid or a port is in use. No node is started.</exception>
    public async Task<int> RunAsync(TextWriter output)
    {
        var (options, isJson, hasCustomLogLevels, ports) = ValidateStartup();
        var isNew = IsNew(options.Node!.DataFolder);
        string[] logSettings =
            [$"--DynamoKv:Node:IsClusterNew={isNew}", .. isJson || hasCustomLogLevels ? [] : QuietLogLevels];
        var log = new ClusterOutput(output, isJson);
        using var stop = new CancellationTokenSource();
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => HandleStopSignal(signal, stop));
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal => HandleStopSignal(signal, stop));
        var nodes = new List<ChildProcess>();
        try
        {
            log.WriteMessage(options.Node.DataFolder is { } folder
                ? $"{(isNew ? "Creating a new" : "Using the existing")} cluster in {Path.GetFullPath(folder)}"
                : "Creating a new cluster in memory");
            for (var number = 1; number <= NodeCount; number++)
            {
                nodes.Add(StartNode(number, options.Node, ports, logSettings, log));
                log.WriteMessage($"Starting node-{number} at {GetNodeUrl(number)}");
            }

            var announcement = AnnounceWhenReadyAsync(log, !options.Tokens.IsAuthenticationDisabled, stop.Token);
            await WaitForNodesToExitAsync(nodes, stop.Token);
            var stopRequested = stop.IsCancellationRequested;
            await stop.CancelAsync();
            await announcement;
            return stopRequested ? await StopAllAsync(nodes) : DynamoKvServer.StartupFailureExitCode;
        }
        finally
        {
            nodes.ForEach(node => node.Dispose());
        }
    }

    /// <summary>Returns true if no node has stored anything. One missing node among others has lost its data.</summary>
    /// <param name="dataFolder">The folder of all nodes, or null if they keep their data in memory.</param>
    public static bool IsNew(string? dataFolder) =>
        !Directory.Exists(dataFolder) || !Directory.EnumerateDirectories(dataFolder, "node-*")
            .Any(folder => Directory.EnumerateFileSystemEntries(folder).Any());

    private string GetNodeUrl(int number) => $"http://127.0.0.1:{FirstPort + number - 1}";

    private static void HandleStopSignal(PosixSignalContext signal, CancellationTokenSource stop)
    {
        signal.Cancel = true; // Exit only after the nodes have stopped.
        stop.Cancel();
    }

    // Reports an invalid setting once, before any node starts, instead of once per node.
    private (ServerOptions Options, bool LogsJson, bool HasCustomLogLevels, ClusterPorts Ports) ValidateStartup()
    {
        var (options, isJson, hasCustomLogLevels) =
            DynamoKvServer.ValidateStartup([.. CommandLine.ParseArguments(BuildNodeArguments(1)).Arguments]);
        var ports = new ClusterPorts(NodeCount, FirstPort, options.Node!.NodeEndpoint.Port);
        ports.EnsureAvailable();
        WritableFolder.PrepareDataFolder(options);
        return (options, isJson, hasCustomLogLevels, ports);
    }

    private async Task AnnounceWhenReadyAsync(ClusterOutput log, bool needsToken, CancellationToken stop)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var timer = new PeriodicTimer(PollInterval);
        try
        {
            var members = new List<string>();
            foreach (var address in Enumerable.Range(1, NodeCount).Select(GetNodeUrl))
            {
                bool? isMember;
                do
                {
                    await timer.WaitForNextTickAsync(stop);
                }
                while ((isMember = await IsReadyMemberAsync(client, address, stop)) is null);

                if (isMember.Value)
                {
                    members.Add(address);
                }
            }

            if (members.Count > 0)
            {
                log.WriteMessage($"The cluster is ready. {StartupMessageService.FormatIntroduction(members[0])}");
                log.WriteMessage(StartupMessageService.FormatPutExample(members[0], needsToken));
                log.WriteMessage(StartupMessageService.FormatGetExample(members[^1], needsToken));
            }
        }
        catch (OperationCanceledException)
        {
            // The cluster was stopped before it became ready.
        }
    }

    // Returns null while the node is starting, and false for a former member, which never becomes ready.
    private static async Task<bool?> IsReadyMemberAsync(HttpClient client, string address, CancellationToken stop)
    {
        try
        {
            using var response = await client.GetAsync(new Uri(address + "/health/ready"), stop);
            var body = await response.Content.ReadAsStringAsync(stop);
            return response.IsSuccessStatusCode ? true
                : body.Contains(NodeReadiness.FormerMemberPhrase, StringComparison.Ordinal) ? false
                : null;
        }
        catch (Exception error) when (error is HttpRequestException or SocketException)
        {
            return null; // The node is not listening yet.
        }
    }

    private string[] BuildNodeArguments(int number, int tokens = RingMember.DefaultTokens, string? rack = null)
    {
        var founders = Enumerable.Range(1, NodeCount)
            .Select(node => FounderList.Format(new RingMember(new($"node-{node}"), tokens, rack), GetNodeUrl(node)));

        // This command assigns every node's address, so a new --port moves them all.
        return
        [
            "node", $"--id=node-{number}", $"--port={FirstPort + number - 1}", "--moved",
            $"--founders={string.Join(',', founders)}", "--DynamoKv:Node:StopsWithParent=true", .. Settings,
        ];
    }

    private ChildProcess StartNode(
        int number, NodeSettings shared, ClusterPorts ports, string[] logSettings, ClusterOutput log)
    {
        var memory = shared.Memory.IsDefault
            ? MemoryBudget.CreateDefault(MemoryBudget.AvailableBytes, NodeCount)
            : shared.Memory;
        string[] own =
            [$"--DynamoKv:Node:NodePort={ports.GetPeerPort(number)}", $"--DynamoKv:Storage:Memory={memory}", .. logSettings];

        // A node warns about a setting that it is given twice.
        var others = BuildNodeArguments(number, shared.Tokens, shared.Rack)
            .Where(argument => !own.Select(GetKey).Contains(GetKey(argument), StringComparer.OrdinalIgnoreCase));
        var start = ProgramStartInfo.Create([.. others, .. own]);
        start.Environment.Remove(CommandLine.NodeIdVariable);
        start.Environment.Remove("PORT");
        return new ChildProcess(Process.Start(start)!, line => log.WriteNodeOutput($"node-{number}", line));

        static string GetKey(string setting) => setting.Split('=')[0];
    }

    private static async Task WaitForNodesToExitAsync(List<ChildProcess> nodes, CancellationToken stop) =>
        await Task.WhenAll(nodes.Select(Task (node) => node.Exit)).WaitAsync(stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static async Task<int> StopAllAsync(List<ChildProcess> nodes)
    {
        using var timeout = new CancellationTokenSource(StopTimeout);
        nodes.ForEach(node => node.RequestStop());
        await WaitForNodesToExitAsync(nodes, timeout.Token);
        return nodes.TrueForAll(node => node.Exit is { IsCompletedSuccessfully: true, Result: 0 })
            ? ExitCodes.Success
            : DynamoKvServer.StartupFailureExitCode;
    }
}

using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>Controls a real node that runs as a separate process.</summary>
/// <param name="id">The node ID.</param>
/// <param name="port">The port for client requests.</param>
/// <param name="arguments">The command-line arguments other than the ID and the port.</param>
public sealed class RealNode(string id, int port, IReadOnlyList<string> arguments) : IDisposable
{
    private static readonly TimeSpan ProcessTimeout = TimeSpan.FromSeconds(60);

    private readonly RecentLineBuffer _recentOutput = new(200);
    private ChildProcess? _process;
    private ClusterCredentials? _credentials;

    public string Id => id;

    public Uri ClientAddress { get; private set; } = new(FormatAddress(port, credentials: null));

    /// <summary>The command-line arguments other than the ID and the port.</summary>
    public IReadOnlyList<string> Arguments { get; private set; } = arguments;

    /// <summary>The DynamoKv.Web.dll to run at the next start, or an executable with the same arguments.</summary>
    public string AssemblyPath { get; set; } = DefaultAssemblyPath;

    /// <summary>The path of the DynamoKv.Web.dll that was built with this program.</summary>
    public static string DefaultAssemblyPath { get; } = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");

    /// <summary>Environment variables, for settings that must not appear on the command line.</summary>
    public Dictionary<string, string> EnvironmentVariables { get; } = [];

    /// <summary>The CPU to pin the process to at the next start (Linux only), or null for no pinning.</summary>
    public int? PinnedCpu { get; set; }

    /// <summary>How long the node may take to become ready. On a busy machine, that can exceed a minute.</summary>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(3);

    /// <summary>How long a graceful shutdown may take.</summary>
    public TimeSpan StopTimeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>True while the process is running and not paused.</summary>
    public bool IsUp { get; private set; }

    public int ProcessId => _process!.Id;

    /// <summary>The most recent lines of standard output and standard error, across restarts.</summary>
    public string RecentOutput => _recentOutput.ToString();

    /// <summary>Changes the client port and adds arguments, effective at the next start.</summary>
    public void ChangePort(int newPort, params string[] extraArguments) =>
        (ClientAddress, Arguments) = (new Uri(FormatAddress(newPort, _credentials)), [.. Arguments, .. extraArguments]);

    /// <summary>Starts the process and waits until the node is ready.</summary>
    /// <exception cref="InvalidOperationException">
    /// The node did not become ready. The message includes its recent output.
    /// </exception>
    public async Task StartAsync()
    {
        Launch();
        await WaitUntilReadyAsync(_process!);
        IsUp = true;
    }

    /// <summary>Starts a process that is expected to exit on its own, and returns its exit code.</summary>
    public async Task<int> RunUntilExitAsync()
    {
        Launch();
        return await _process!.Exit.WaitAsync(ProcessTimeout);
    }

    /// <summary>Starts the process without waiting for the node to become ready.</summary>
    public void Launch()
    {
        // Pin the process at launch, because the runtime reads the CPU count only once.
        string[] pinning = PinnedCpu is { } cpu ? ["taskset", "--cpu-list", $"{cpu}"] : [];
        var listen = _credentials is null ? $"--port={ClientAddress.Port}" : $"--listen={ClientAddress.OriginalString}";
        string[] command = [.. pinning, .. GetCommand(AssemblyPath), "node", $"--id={id}", listen, .. Arguments];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in EnvironmentVariables)
        {
            start.Environment[name] = value;
        }

        _process?.Dispose();
        _process = new ChildProcess(Process.Start(start)!, _recentOutput.Add);
    }

    /// <summary>Kills the process without a graceful shutdown (SIGKILL).</summary>
    public async Task KillAsync()
    {
        IsUp = false;
        _process!.Kill();
        await _process.Exit.WaitAsync(ProcessTimeout);
    }

    /// <summary>Requests a graceful shutdown (SIGTERM) and returns the exit code.</summary>
    public async Task<int> TerminateAsync()
    {
        IsUp = false;
        _process!.Terminate();
        return await _process!.Exit.WaitAsync(StopTimeout);
    }

    /// <summary>Suspends the process (SIGSTOP).</summary>
    public Task PauseAsync()
    {
        IsUp = false;
        _process!.Pause();
        return Task.CompletedTask;
    }

    /// <summary>Resumes the suspended process (SIGCONT).</summary>
    public Task ResumeAsync()
    {
        _process!.Resume();
        IsUp = true;
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _process?.Dispose();
        _process = null;
    }

    /// <summary>Returns the start of the command line that runs a DynamoKv.Web.dll or an executable.</summary>
    internal static string[] GetCommand(string program) =>
        program.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) ? ["dotnet", program] : [program];

    internal static string FormatAddress(int port, ClusterCredentials? credentials) =>
        string.Create(CultureInfo.InvariantCulture, $"{(credentials is null ? "http" : "https")}://127.0.0.1:{port}");

    /// <summary>Makes the node use HTTPS and require a token from its next start, if there are credentials.</summary>
    internal RealNode Secure(ClusterCredentials? credentials)
    {
        (_credentials, ClientAddress) = (credentials, new Uri(FormatAddress(ClientAddress.Port, credentials)));
        foreach (var (name, value) in credentials?.Variables ?? ImmutableDictionary<string, string>.Empty)
        {
            EnvironmentVariables[name] = value;
        }

        return this;
    }

    private async Task WaitUntilReadyAsync(ChildProcess process)
    {
        var handler = new SocketsHttpHandler();
        handler.SslOptions.CertificateChainPolicy = _credentials?.CreateChainPolicy();
        using var client = new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(2) };
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        var watch = Stopwatch.StartNew();
        while (await pollTimer.WaitForNextTickAsync())
        {
            if (process.Exit.IsCompleted || watch.Elapsed > StartTimeout)
            {
                var cause = process.Exit.IsCompleted ? $"exit code {await process.Exit}" : "no response";
                throw new InvalidOperationException($"{id} did not become ready ({cause}):\n{_recentOutput}");
            }

            if (await IsReadyAsync(client))
            {
                return;
            }
        }
    }

    private async Task<bool> IsReadyAsync(HttpClient client)
    {
        try
        {
            using var response = await client.GetAsync(new Uri(ClientAddress, "/health/ready"));
            return response.StatusCode == HttpStatusCode.OK;
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException or TaskCanceledException)
        {
            return false;
        }
    }
}

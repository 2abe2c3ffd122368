using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>
/// Starts the node, and then joins the cluster. The web server normally listens only once the node has started, but it
/// listens during a slow start so that liveness probes succeed. Stops the node while the server is still listening, so
/// that acknowledgements for in-flight requests can arrive.
/// </summary>
internal sealed partial class NodeRunner(
    NodeHost host, ITransport transport, TransportMembershipUpdater network, Joiner joiner, JoinDecision decision,
    NodeStartup startup, NodeSettings settings, IHostApplicationLifetime server, TimeProvider time,
    ILogger<NodeRunner> log, ILoggerFactory logs, PeerFinder finder, TokenUseMarker tokenUse)
    : IHostedLifecycleService, IDisposable
{
    /// <summary>Covers slow starts other than an integrity check, such as the migration of a large database.</summary>
    private static readonly TimeSpan MaxListenDelay = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _stopping = new();
    private Task _startTask = Task.CompletedTask;
    private Task _joinTask = Task.CompletedTask;

    public Task StartingAsync(CancellationToken cancellationToken)
    {
        Starting(log, settings.Id.Value, BuildInfo.Current.Version, BuildInfo.Current.CommitText);
        return Task.CompletedTask;
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Security.IsInsecure)
        {
            Insecure(log, settings.Id.Value);
        }

        if (settings.NodeOptions.Reaping is { Grace.TotalMilliseconds: <= ApiQueryParameters.MaxTimeoutMilliseconds })
        {
            GraceTooShort(log, settings.Id.Value, ApiQueryParameters.MaxTimeoutMilliseconds / 1_000);
        }

        if (settings.IsChaosEnabled)
        {
            SecurityLogMessages.ChaosEnabled(logs.CreateLogger(SecurityLogMessages.Category), settings.Id.Value);
        }

        _startTask = StartNodeAsync();
        var listenDelay = Task.Delay(MaxListenDelay, time, CancellationToken.None);
        await await Task.WhenAny(_startTask, startup.RecoveryStarted, listenDelay);
    }

    // The application counts as started only after this method, so systemd is not notified during a slow start, and a
    // failed integrity check is still a startup failure.
    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        await _startTask;
        _joinTask = Task.WhenAll(JoinIfNeededAsync(), FindPeersAsync());
        if (settings.StopsWithParent)
        {
            _ = StopWithParentAsync();
        }
    }

    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await host.StopAsync();
        try
        {
            await _joinTask;
        }
        catch (OperationCanceledException)
        {
            // The tasks end when the server stops.
        }

        Stopped(log, settings.Id.Value, settings.DataFolder is null
            ? "The node's data was stored in memory only and has been discarded"
            : "All acknowledged writes are on disk");
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        network.Dispose();
        _stopping.Dispose();
    }

    private async Task StartNodeAsync()
    {
        await host.StartAsync(transport);
        tokenUse.Record();
        startup.OnCompleted();
        if (host.Trouble is { } reason)
        {
            Waits(log, settings.Id.Value, settings.Address, reason);
        }
        else
        {
            var memory = settings.Memory.Describe(settings.MemtableRows);
            Started(log, settings.Id.Value, settings.Address, memory, settings.DataFolder ?? "memory");
        }
    }

    private async Task JoinIfNeededAsync()
    {
        // If the disk is full, the store opens only after space has been freed.
        LogStoredMembership(await decision.StoredMembers.WaitAsync(_stopping.Token));
        tokenUse.Record(); // A full disk may have prevented this at startup.
        await decision.JoinNeeded.WaitAsync(_stopping.Token);
        if (!settings.HostOptions.Founders.IsEmpty)
        {
            NotFounder(log, settings.Id.Value);
        }

        joiner.Waits = state => Asked(log, state);
        await joiner.RunAsync(_stopping.Token);
        Joined(log, joiner.State);
    }

    private async Task FindPeersAsync()
    {
        await decision.StoredMembers.WaitAsync(_stopping.Token);
        await finder.RunAsync(_stopping.Token);
    }

    private void LogStoredMembership(IReadOnlyList<MemberRecord> stored)
    {
        var members = stored.Where(member => member.Phase != MemberPhase.Removed).Select(member => member.Id).ToArray();
        var others = string.Join(", ", members.Where(id => id != settings.Id).Order());
        if (settings is { CanJoin: true, Seeds.IsEmpty: false } && members is [var only] && only == settings.Id)
        {
            Alone(log, settings.Id.Value, settings.DataFolder ?? "memory");
        }
        else if (settings.Seeds.IsEmpty && others.Length > 0)
        {
            NotAlone(log, settings.Id.Value, others, settings.DataFolder ?? "memory");
        }
    }

    // Standard input closes whenever the parent process exits, even if the parent is killed.
    private async Task StopWithParentAsync()
    {
        await using var input = Console.OpenStandardInput();
        var buffer = new byte[64];
        while (await input.ReadAsync(buffer) > 0)
        {
        }

        server.StopApplication();
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Starting node {Node}: DynamoKv {Version}, commit {Commit}")]
    private static partial void Starting(ILogger log, string node, string version, string commit);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} is running in insecure mode. Without a cluster secret "
        + "and access tokens, anyone who can reach it can join the cluster, read data and write data.")]
    private static partial void Insecure(ILogger log, string node);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The --tombstone-grace of node {Node} is too short. A request "
        + "can run for {Seconds} s, and could bring back a key that was deleted and reaped in that time. Use at least "
        + "several minutes, or omit the option for the default of 1h.")]
    private static partial void GraceTooShort(ILogger log, string node, int seconds);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "Node {Node} started. Advertised address: {Address}. Memory budget: {Memory}. Data location: {Folder}")]
    private static partial void Started(ILogger log, string node, string address, string memory, string folder);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Node {Node} at {Address} cannot serve requests yet and will retry automatically: {Trouble}")]
    private static partial void Waits(ILogger log, string node, string address, string trouble);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} is ignoring its seeds because it created its own "
        + "single-node cluster when it first started. To join the seeds' cluster, restart the node with an empty data "
        + "folder. Its current data will remain in {Folder}")]
    private static partial void Alone(ILogger log, string node, string folder);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "Node {Node} is in a cluster with {Others}, according to its data in {Folder}")]
    private static partial void NotAlone(ILogger log, string node, string others, string folder);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} is listed in --founders, but the cluster already "
        + "exists without it. The node is joining as a new member.")]
    private static partial void NotFounder(ILogger log, string node);

    [LoggerMessage(Level = LogLevel.Information, Message = "{State}")]
    private static partial void Asked(ILogger log, string state);

    [LoggerMessage(Level = LogLevel.Information, Message = "{State}")]
    private static partial void Joined(ILogger log, string state);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} stopped. {Outcome}.")]
    private static partial void Stopped(ILogger log, string node, string outcome);
}

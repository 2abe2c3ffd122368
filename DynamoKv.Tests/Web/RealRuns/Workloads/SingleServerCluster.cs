using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>A cluster whose nodes all have the address of one test server. It supports only what clients use.</summary>
internal sealed class SingleServerCluster(IReadOnlyList<NodeId> nodes, Uri address) : IScenarioCluster
{
    public IReadOnlyList<NodeId> Nodes => nodes;

    public Task Failure { get; } = new TaskCompletionSource().Task;

    public bool AreNodesUp { get; init; } = true;

    public Uri AddressOf(NodeId node) => address;

    public bool IsUp(NodeId node) => AreNodesUp;

    public Task CrashAsync(NodeId node, bool loseDisk, CancellationToken cancellationToken) => throw Unused();

    public Task RestartAsync(NodeId node, CancellationToken cancellationToken) => throw Unused();

    public Task PauseAsync(NodeId node, CancellationToken cancellationToken) => throw Unused();

    public Task ResumeAsync(NodeId node, CancellationToken cancellationToken) => throw Unused();

    public Task JoinAsync(RingMember member, CancellationToken cancellationToken) => throw Unused();

    public Task LeaveAsync(NodeId node, CancellationToken cancellationToken) => throw Unused();

    public string DataFolderOf(NodeId node) => throw Unused();

    public IReadOnlyList<string> TraceFilesOf(NodeId node) => throw Unused();

    public Task StopAsync() => throw Unused();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static NotSupportedException Unused() => new("The clients must not control the cluster.");
}

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>
/// The nodes of a real run. Calls for different nodes may overlap, and calls for the same node take effect in the
/// order in which they were made. An action that does not apply, such as a crash of a crashed node, does nothing.
/// Every failure is a <see cref="RealRunException"/>.
/// </summary>
internal interface IScenarioCluster : IAsyncDisposable
{
    /// <summary>Every node that has been started so far: the founders in scenario order, then the new nodes.</summary>
    IReadOnlyList<NodeId> Nodes { get; }

    /// <summary>Faults if a node exits unexpectedly or the disk fills up. Never completes otherwise.</summary>
    Task Failure { get; }

    /// <summary>
    /// Returns the HTTP address of a node, which stays the same across restarts. A node that is expected to join has
    /// an address from the start.
    /// </summary>
    Uri AddressOf(NodeId node);

    /// <summary>Returns true if the node has started and is neither crashed nor paused.</summary>
    bool IsUp(NodeId node);

    /// <summary>Kills a node, even a paused one, and waits until its process is gone.</summary>
    Task CrashAsync(NodeId node, bool loseDisk, CancellationToken cancellationToken);

    /// <summary>Starts a crashed node and waits until the node answers requests.</summary>
    Task RestartAsync(NodeId node, CancellationToken cancellationToken);

    Task PauseAsync(NodeId node, CancellationToken cancellationToken);

    Task ResumeAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>Starts a new node, or adds a node that has left. Waits for the commit, not the transfers.</summary>
    Task JoinAsync(RingMember member, CancellationToken cancellationToken);

    /// <summary>Commits the leave of a node. Does not wait for the transfers, and the process keeps running.</summary>
    Task LeaveAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>Returns the folder that contains the node's replica.db. A disk loss deletes the folder.</summary>
    string DataFolderOf(NodeId node);

    /// <summary>Returns the trace file of each incarnation, oldest first. The files survive a disk loss.</summary>
    IReadOnlyList<string> TraceFilesOf(NodeId node);

    /// <summary>Stops all nodes and keeps their folders, which are deleted when the cluster is disposed.</summary>
    Task StopAsync();
}

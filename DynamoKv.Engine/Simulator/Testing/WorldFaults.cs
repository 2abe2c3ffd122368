using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing;

/// <summary>Injects faults into a <see cref="SimulatedWorld"/> by hand.</summary>
/// <remarks>
/// A fault takes effect at once, and lasts until the test ends it or calls <see cref="SimulatedWorld.SettleAsync"/>. In
/// a hunt, generated faults happen too, so it is not an error to crash a node that is down or to restart one that is
/// up. An unknown node or client causes an <see cref="ArgumentException"/>.
/// </remarks>
public sealed class WorldFaults
{
    private readonly WorldRun _run;
    private readonly WorldNames _names;

    internal WorldFaults(WorldRun run, WorldNames names) => (_run, _names) = (run, names);

    /// <summary>Stops a node and breaks its connections. The node loses its memory and keeps its disk.</summary>
    public void Crash(string node) => Inject(() => _run.ClusterFaults.Crash(_names.GetNode(node)));

    /// <summary>Starts a crashed node from its disk.</summary>
    public void Restart(string node) => Inject(() => _run.ClusterFaults.Restart(_names.GetNode(node)));

    /// <summary>Freezes a node. It still accepts connections, and processes their requests when it resumes.</summary>
    public void Pause(string node) => Inject(() => _run.ClusterFaults.Pause(_names.GetNode(node)));

    /// <summary>Lets a paused node continue.</summary>
    public void Resume(string node) => Inject(() => _run.ClusterFaults.Resume(_names.GetNode(node)));

    /// <summary>
    /// Makes a node take longer for each request, as a scenario's <c>slow</c> fault does. The node still gossips, so
    /// its peers consider it healthy. This replaces the test's previous slowdown of the node.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="by">The extra processing time for each request.</param>
    /// <param name="times">A factor from 1 to 1,000 for the cluster's <c>service</c> times, or null.</param>
    /// <exception cref="ArgumentException">An amount is out of range, or the cluster has no service time.</exception>
    public void Slow(string node, TimeSpan by, double? times = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(by, Latency.Longest);
        if (times is not (null or (>= 1 and <= 1_000)))
        {
            throw new ArgumentOutOfRangeException(nameof(times), times, "The factor must be from 1 to 1,000.");
        }

        Inject(() => _run.ClusterFaults.Slow(_names.GetNode(node), by, times));
    }

    /// <summary>Ends the test's slowdown of a node.</summary>
    public void EndSlow(string node) => Inject(() => _run.ClusterFaults.EndSlow(_names.GetNode(node)));

    /// <summary>
    /// Splits the nodes into groups that cannot reach each other, replacing the test's previous partition. Clients can
    /// still reach every node. Use <see cref="Disconnect"/> to keep a client on one side.
    /// </summary>
    /// <param name="groups">The groups. The nodes that are not listed form one more group.</param>
    public void Partition(params IEnumerable<string>[] groups) =>
        Inject(() => _run.ClusterFaults.Partition(_names.GetPartition(groups)));

    /// <summary>Ends the test's partition and reconnects all clients. Nodes stay crashed, paused or slow.</summary>
    public void Heal() => Inject(() =>
    {
        _run.ClusterFaults.HealPartition();
        if (_run.ClientFaults.Reconnect())
        {
            _run.Journal.AddNote(WorldNoteKind.ClientFault, "All clients are reconnected.");
        }
    });

    /// <summary>
    /// Loses the next response to one of the client's gets, puts or deletes. The node has processed the request, but
    /// the client sees a broken connection. Each call loses one response.
    /// </summary>
    /// <remarks>An update reads first. To affect its write, use <see cref="LoseNextWriteResponse"/>.</remarks>
    public void LoseNextResponse(string client) =>
        Inject(() => _run.ClientFaults.LoseNextResponse(_names.GetClient(client)));

    /// <summary>
    /// Loses the next response to one of the client's puts or deletes, and lets its reads pass. The node has processed
    /// the write, but the client sees a broken connection. Each call loses one response.
    /// </summary>
    public void LoseNextWriteResponse(string client) =>
        Inject(() => _run.ClientFaults.LoseNextWriteResponse(_names.GetClient(client)));

    /// <summary>Breaks a client's connections to nodes, and refuses new ones until <see cref="Heal"/>.</summary>
    /// <param name="client">The name of the client.</param>
    /// <param name="nodes">The nodes. If none is specified, the client is disconnected from all nodes.</param>
    public void Disconnect(string client, params string[] nodes) => Inject(() =>
    {
        ArgumentNullException.ThrowIfNull(nodes);
        var name = _names.GetClient(client);
        List<NodeId> targets = [.. nodes.Length == 0 ? _names.Nodes : nodes.Select(_names.GetNode)];
        targets.ForEach(node => _run.ClientFaults.Disconnect(name, node));
        _run.Journal.AddNote(WorldNoteKind.ClientFault, $"{name} is disconnected from {string.Join(", ", targets)}.");
    });

    private void Inject(Action change)
    {
        if (_run.Scheduler.TryEnter())
        {
            change();
            _run.ClusterFaults.Enforce();
            _run.Channel.Poll();
            _run.Channel.BreakConnections();
        }
    }
}

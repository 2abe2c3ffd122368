using DynamoKv.Client.Retries;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>Works out the result and the duration of one <see cref="NodeProbe"/> from the active faults.</summary>
/// <remarks>The probe never enters a node, so no log, metric or history has it, and it triggers no fault.</remarks>
/// <param name="random">A stream that only probes use.</param>
/// <param name="isConnected">Returns false while a fault separates the client from the node.</param>
/// <param name="onEnd">Receives true if the probe has passed. It is not called if the node stays paused.</param>
internal sealed class SimulatedProbe(
    SimulationWorld world, DeterministicRandom random, int node, Func<bool> isConnected, Action<bool> onEnd)
    : IScheduledTask
{
    private static readonly TimeSpan PausedInterval = TimeSpan.FromMilliseconds(100);

    // The next request that skips the node replaces the probe after this time.
    private readonly Instant _expiresAt = world.Now + NodeRotation.ProbePeriod;
    private bool? _hasPassed;

    private SimulatedNode Process => world.Processes[node];

    public void Start() => Schedule(DrawClientLatency());

    /// <inheritdoc/>
    public void Run(in ScheduledEvent due)
    {
        if (_hasPassed is { } hasPassed)
        {
            onEnd(hasPassed);
        }
        else if (!Process.IsPaused)
        {
            var duration = isConnected() ? DrawReadTime() : null;
            _hasPassed = duration is not null;
            Schedule(duration.GetValueOrDefault() + DrawClientLatency());
        }
        else if (world.Now < _expiresAt)
        {
            Schedule(PausedInterval);
        }
    }

    // Each of these times is null if the step fails.
    private TimeSpan? DrawReadTime() =>
        Process.Placement is { } placement ? DrawServiceTime(Process) + DrawPeerTime(placement) : null;

    private TimeSpan? DrawPeerTime(Placement placement)
    {
        var members = placement.Current.Members;
        if (Math.Min(placement.Quorum.N, members.Length) < NodeProbe.ReadQuorum)
        {
            return TimeSpan.Zero;
        }

        var fastest = members.Min(member =>
            world.Nodes.TryFind(member.Id, out var peer) && peer != node ? DrawRoundTrip(peer) : null);
        return fastest <= world.Scenario.Node.RequestTimeout ? fastest : null;
    }

    private TimeSpan? DrawRoundTrip(int peer) => world.Network.DrawFaultDelay(node, peer, random)
        + DrawServiceTime(world.Processes[peer]) + world.Network.DrawFaultDelay(peer, node, random);

    private TimeSpan? DrawServiceTime(SimulatedNode process) =>
        process is { IsUp: true, IsPaused: false, ServiceQueue: { HasCapacity: true } queue }
            ? queue.EstimateResponseTime(random)
            : null;

    private TimeSpan DrawClientLatency() => world.Scenario.Network.Client.Draw(random);

    private void Schedule(TimeSpan delay) => world.Queue.Enqueue(
        new ScheduledEvent((world.Now + delay).Microseconds, EventClass.ClientDelivery, Payload: this));
}

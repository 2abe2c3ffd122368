using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Runs an action from the engine's event queue, so that clients and nodes share one order.</summary>
internal sealed class ScheduledCallback(Action action) : IScheduledTask
{
    /// <summary>Schedules an action, which must not run the test's code. The delay is rounded up.</summary>
    public static void Schedule(SimulationWorld engine, TimeSpan delay, Action action)
    {
        var due = engine.Now + (delay + TimeSpan.FromTicks(TimeSpan.TicksPerMicrosecond - 1));
        engine.Queue.Enqueue(
            new ScheduledEvent(due.Microseconds, EventClass.ClientDelivery, Payload: new ScheduledCallback(action)));
    }

    public void Run(in ScheduledEvent due) => action();
}

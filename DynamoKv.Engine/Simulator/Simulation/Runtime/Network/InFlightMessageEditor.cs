using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Delivers, drops, delays and duplicates in-flight messages without consuming random numbers.</summary>
internal sealed class InFlightMessageEditor(SimulationWorld world)
{
    /// <summary>Returns an error message if the action cannot be applied now, and otherwise null.</summary>
    public string? Validate(MessageAction action) => action switch
    {
        DelayMessageAction { By: var by } when by <= TimeSpan.Zero => "The message delay must be greater than zero.",
        _ when !world.Queue.TryFind(EventClass.Delivery, action.Message, out _)
            && world.Links?.IsQueued(action.Message) != true =>
            $"Message #{ScenarioValueFormatter.FormatNumber(action.Message)} is not in flight. "
                + "It was already delivered, was dropped, or was never sent.",
        _ => null,
    };

    /// <summary>Applies an action that has already been validated.</summary>
    public void Apply(MessageAction action)
    {
        world.Links?.Release(action.Message);
        if (action is DuplicateMessageAction)
        {
            Duplicate(action.Message);
        }
        else if (world.Queue.TryRemove(EventClass.Delivery, action.Message, out var message))
        {
            ApplyToMessage(message, action);
        }
    }

    private void ApplyToMessage(in ScheduledEvent message, MessageAction action)
    {
        switch (action)
        {
            case DeliverMessageAction: world.Deliver(message); break;
            case DropMessageAction: world.LogDrop(message, DropReason.ByHand); break;
            case DelayMessageAction delay: Delay(message, delay.By); break;
            default: throw new InvalidOperationException($"The simulator does not support the action type {action.GetType().Name}.");
        }
    }

    private void Delay(in ScheduledEvent message, TimeSpan by)
    {
        var arrival = new Instant(message.Time) + by;
        if (world.Log.IsTracing)
        {
            var delayed = new WorldEvent.MessageDelayed(message.Number, world.Nodes[message.Sender], world.Nodes[message.Node], arrival);
            world.Log.Add(world.Now, null, message.Cause, delayed);
        }

        world.Queue.Enqueue(message with { Time = arrival.Microseconds });
    }

    private void Duplicate(long number)
    {
        if (world.Queue.TryFind(EventClass.Delivery, number, out var message))
        {
            world.Network.DuplicateInFlightMessage(message, world.Now);
        }
    }
}

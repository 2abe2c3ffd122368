namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes simulator events, such as message deliveries and faults, as canonical JSON.</summary>
internal static class WorldEventJson
{
    public static JsonLineWriter Write(JsonLineWriter json, WorldEvent worldEvent) => worldEvent switch
    {
        WorldEvent.MessageSent sent => WriteMessageSent(json, sent),
        WorldEvent.MessageDelivered delivered => json.WriteLink(delivered.Number, delivered.Sender, delivered.Receiver),
        WorldEvent.MessageDropped dropped => json
            .WriteLink(dropped.Number, dropped.Sender, dropped.Receiver)
            .WriteString("reason", dropped.Reason.ToString()),
        WorldEvent.MessageDuplicated duplicated => json
            .WriteNumber("message", duplicated.Number)
            .WriteNumber("copy", duplicated.CopyNumber)
            .WriteTime("arrives", duplicated.ArrivesAt),
        WorldEvent.MessageDelayed delayed => json
            .WriteLink(delayed.Number, delayed.Sender, delayed.Receiver)
            .WriteTime("arrives", delayed.ArrivesAt),
        WorldEvent.NodeCrashed crashed => json
            .WriteString("loss", crashed.Loss.ToString())
            .WriteString("why", crashed.Cause),
        WorldEvent.BitFlipped flipped => json.WriteString("key", flipped.Key.Text),
        WorldEvent.FaultInjected injected => json
            .WriteString("fault", injected.Fault)
            .WriteString("description", injected.Description),
        WorldEvent.FaultHealed healed => json.WriteString("fault", healed.Fault),
        WorldEvent.BatchCommitted committed => json.WriteNumber("inputs", committed.Inputs),
        WorldEvent.OfLive live => LiveEventJson.Write(json, live),
        WorldEvent.OfClient client => ClientEventJson.Write(json, client),
        WorldEvent.NodeRestarted or WorldEvent.NodePaused or WorldEvent.NodeResumed => json,
        WorldEvent.FaultPlanned planned => json.WriteString("fault", planned.Fault).WriteString("plan", planned.Plan),
        WorldEvent.SelectorResolved resolved => json
            .WriteString("fault", resolved.Fault)
            .WriteString("selector", resolved.Selector)
            .WriteNodes("nodes", resolved.Nodes),
        WorldEvent.FaultPassedOver passed => json
            .WriteString("fault", passed.Fault)
            .WriteString("what", passed.What)
            .WriteString("reason", passed.Reason),
    };

    private static JsonLineWriter WriteMessageSent(JsonLineWriter json, WorldEvent.MessageSent sent)
    {
        json.WriteLink(sent.Number, sent.Sender, sent.Receiver);
        return MessageJson.Write(sent.ArrivesAt is { } time ? json.WriteTime("arrives", time) : json, sent.Message);
    }
}

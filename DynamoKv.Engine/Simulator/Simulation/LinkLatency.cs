namespace DynamoKv.Engine.Simulation;

/// <summary>Overrides the latency of one directed link.</summary>
/// <param name="Latency">The latency of all messages on the link, or null for the default.</param>
/// <param name="Added">An extra delay, or null for none.</param>
public sealed record LinkLatency(NodeId Sender, NodeId Receiver, Latency? Latency, Latency? Added = null)
{
    public string ToScenarioLine()
    {
        var ends = $"from: {ScenarioValueFormatter.FormatString(Sender.Value)}, to: {ScenarioValueFormatter.FormatString(Receiver.Value)}";
        var own = Latency is null ? "" : $", latency: {Latency}";
        var more = Added is null ? "" : $", add: {Added}";
        return $"{{ {ends}{own}{more} }}";
    }
}

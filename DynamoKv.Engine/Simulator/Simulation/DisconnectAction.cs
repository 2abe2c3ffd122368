namespace DynamoKv.Engine.Simulation;

/// <summary>Closes the connections of a client's pending manual requests. The nodes still process them.</summary>
/// <param name="OnResponse">True to close each connection only when its response would arrive.</param>
internal sealed record DisconnectAction(string Client, bool OnResponse = false) : ScenarioAction
{
    public override string ToScenarioLine() =>
        $"disconnect: {{ client: {ScenarioValueFormatter.FormatString(Client)}{(OnResponse ? ", on_response: true" : "")} }}";
}

namespace DynamoKv.Engine.Simulation;

/// <summary>Closes the connections of a client's manual requests. The nodes still process those requests.</summary>
internal sealed record DisconnectAction(string Client) : ScenarioAction
{
    public override string ToScenarioLine() =>
        $"disconnect: {{ client: {ScenarioValueFormatter.FormatString(Client)} }}";
}

namespace DynamoKv.Engine.Simulation;

/// <summary>Changes the rate of the background workload.</summary>
/// <param name="Rate">Requests per second. Zero stops the workload until the next change.</param>
internal sealed record LoadAction(double Rate) : ScenarioAction
{
    public override string ToScenarioLine() => $"load: {{ rate: {ScenarioValueFormatter.FormatNumber(Rate)}/s }}";
}

namespace DynamoKv.Engine.Simulation;

/// <summary>A planned or manual action on a simulated cluster. Custom subtypes are not supported.</summary>
public closed record ScenarioAction
{
    /// <summary>Formats the action without its time, for example "crash: { node: C, lose: memory }".</summary>
    public abstract string ToScenarioLine();
}

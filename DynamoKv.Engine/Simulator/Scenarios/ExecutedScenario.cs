namespace DynamoKv.Engine.Scenarios;

/// <summary>Derives the scenario that real nodes execute from a file, so that a simulation can match them.</summary>
internal static class ExecutedScenario
{
    /// <summary>Real nodes run the production profile with the file's feature switches, and fixed keys.</summary>
    /// <param name="keepsPlacement">True for a simulation that is not paired with a real run's keys.</param>
    public static ScenarioFile From(ScenarioFile file, bool keepsPlacement = false) =>
        (keepsPlacement ? file : file.WithFixedPlacement()) with
        {
            Cluster = file.Cluster with { Profile = ProtocolProfile.Production },
        };
}

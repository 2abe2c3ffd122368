namespace DynamoKv.Engine.Scenarios;

/// <summary>Derives the scenario that real nodes execute from a file, so that a simulation can match them.</summary>
internal static class ExecutedScenario
{
    /// <summary>Real nodes run the production profile with the file's feature switches.</summary>
    /// <param name="keepsWorkload">True for a simulation that is not paired with a real run.</param>
    public static ScenarioFile From(ScenarioFile file, bool keepsWorkload = false)
    {
        var executed = keepsWorkload ? file : Restrict(file);
        return executed with { Cluster = executed.Cluster with { Profile = ProtocolProfile.Production } };
    }

    /// <summary>A real run has the basic defaults, and its nodes start empty, with tokens from their names.</summary>
    public static ScenarioFile Restrict(ScenarioFile file) =>
        DefaultedField.Bandwidth.Reset(ProductionDefaults.Remove(file), false).WithEmptyFixedRing();
}

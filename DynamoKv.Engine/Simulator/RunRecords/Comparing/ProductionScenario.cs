using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>Makes the simulated nodes of a scenario run the same protocol as real nodes.</summary>
internal static class ProductionScenario
{
    public static ScenarioFile From(ScenarioFile file) =>
        file with { Cluster = file.Cluster with { Profile = ProtocolProfile.Production, Features = default } };
}

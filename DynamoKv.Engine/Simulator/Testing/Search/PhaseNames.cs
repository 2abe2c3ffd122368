namespace DynamoKv.Engine.Testing.Search;

/// <summary>The words with which a report refers to the start and the end of a test's faults.</summary>
/// <param name="Settle">What ends the faults.</param>
/// <param name="InSetup">The place of a request that precedes the faults.</param>
/// <param name="OutsideSetup">The place of any other request.</param>
/// <param name="SetUp">What gives a test a setup phase.</param>
internal sealed record PhaseNames(string Settle, string InSetup, string OutsideSetup, string SetUp)
{
    public static PhaseNames OfSimulate { get; } =
        new("SettleAsync", "in SetUpAsync", "outside SetUpAsync", "world.SetUpAsync");

    public static PhaseNames OfTestCluster { get; } =
        new("'settle'", "before 'start_faults'", "after 'start_faults'", "'start_faults'");
}

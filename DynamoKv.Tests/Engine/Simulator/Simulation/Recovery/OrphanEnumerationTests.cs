namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tries the leave of members that hold orphaned rows, with every origin of the rows and each fault.</summary>
public sealed class OrphanEnumerationTests
{
    private static readonly Dictionary<string, OrphanCase> Cases = OrphanCase.All.ToDictionary(one => $"{one}");

    public static TheoryData<string> Names => Cases.Keys.SlowExcept("Restore-N3-None", "EarlierChange-N2-None");

    [Theory]
    [MemberData(nameof(Names))]
    public void Leave_finishes_and_keeps_the_orphaned_rows(string name)
    {
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var trial = new OrphanTrial(Cases[name], (ulong)seed);
            ProblemAssert.None(trial.Run().Select(problem => $"Seed {seed}: {problem}"));
        }
    }
}

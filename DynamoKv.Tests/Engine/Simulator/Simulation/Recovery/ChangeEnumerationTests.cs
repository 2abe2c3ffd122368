namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tries every membership procedure with every fault.</summary>
/// <remarks>
/// The change must finish, no write may be lost, no delete may be undone, strict reads must be fresh, and no read may
/// miss a key that all its replicas store. The forecast and the status must agree with what then happens.
/// DYNAMOKV_RECOVERY_SEEDS sets the number of seeds per case. To run one case, filter by its name, as in
/// "--filter DisplayName~Move-N3-Partition-LeavingGroup-MidTransfer".
/// </remarks>
public sealed class ChangeEnumerationTests
{
    private static readonly Dictionary<string, ChangeCase> Cases = ChangeCase.All.ToDictionary(one => $"{one}");

    public static TheoryData<string> Names => Cases.Keys.SlowExcept("Move-N3-Partition-LeavingGroup-MidTransfer");

    [Theory]
    [MemberData(nameof(Names))]
    public void Change_finishes_and_keeps_the_data(string name)
    {
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var trial = new ChangeTrial(Cases[name], (ulong)seed);
            var harms = trial.Run().GroupBy(problem => problem.Split(':')[0]);
            ProblemAssert.None(harms.Select(harm => $"Seed {seed}: {harm.First()} ({harm.Count()} in all)"));
        }
    }
}

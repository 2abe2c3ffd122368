namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tries every small case of recovery. DYNAMOKV_RECOVERY_SEEDS sets the number of seeds per case.</summary>
public sealed class RecoveryEnumerationTests
{
    private static readonly Dictionary<string, RecoveryCase> Cases = RecoveryCase.All.ToDictionary(one => $"{one}");

    private static readonly int SeedCount = int.Parse(
        Environment.GetEnvironmentVariable("DYNAMOKV_RECOVERY_SEEDS") ?? "1", CultureInfo.InvariantCulture);

    public static TheoryData<string> Names => Cases.Keys.SlowExcept(
        "2 members, N = 3: Forget", "3 members, N = 3: Forget", "4 members, N = 3: Forget, then Forget");

    [Theory]
    [MemberData(nameof(Names))]
    public void Recovery_finishes_and_keeps_the_data_as_the_commands_said(string name)
    {
        for (var seed = 1; seed <= SeedCount; seed++)
        {
            using var trial = new RecoveryTrial(Cases[name], (ulong)seed);
            ProblemAssert.None(trial.Run().Select(problem => $"Seed {seed}: {problem}"));
        }
    }
}

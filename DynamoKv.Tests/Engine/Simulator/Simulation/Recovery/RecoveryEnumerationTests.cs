namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tries every small case of recovery. DYNAMOKV_RECOVERY_SEEDS sets the number of seeds per case.</summary>
/// <remarks>
/// The cases have two to four members, two quorum settings, one or two lost members, and every order of forget, replace
/// and rebuild. Commands follow at once or after a wait, go to one member or two, and another member may be down
/// meanwhile. Finally, a member rebuilds while a removed node runs again. Each case must end with healthy members,
/// every surviving write, and no deleted key. Requests to every range must agree with what the commands said.
/// <see cref="RestoreCase"/> adds the restores from a backup, which must return every saved key.
/// </remarks>
public sealed class RecoveryEnumerationTests
{
    private static readonly Dictionary<string, RecoveryCase> Cases = RecoveryCase.All.ToDictionary(one => $"{one}");

    private static readonly Dictionary<string, RestoreCase> Restores = RestoreCase.All.ToDictionary(one => $"{one}");

    internal static readonly int SeedCount = int.Parse(
        Environment.GetEnvironmentVariable("DYNAMOKV_RECOVERY_SEEDS") ?? "1", CultureInfo.InvariantCulture);

    public static TheoryData<string> Names => Cases.Keys.SlowExcept(
        "2 members, N = 3: Forget", "3 members, N = 3: Forget", "4 members, N = 3: Forget, then Forget");

    public static TheoryData<string> RestoreNames => Restores.Keys.SlowExcept(
        "Restore-N3-RejoinedEmpty-Grows-All-Nothing", "Restore-N3-Founded-SameRing-OneNewDisk-Restart");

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

    [Theory]
    [MemberData(nameof(RestoreNames))]
    public void Restore_finishes_with_every_saved_key_and_no_other_deleted_key(string name)
    {
        for (var seed = 1; seed <= SeedCount; seed++)
        {
            using var trial = new RestoreTrial(Restores[name], (ulong)seed);
            ProblemAssert.None(trial.Run().Select(problem => $"Seed {seed}: {problem}"));
        }
    }
}

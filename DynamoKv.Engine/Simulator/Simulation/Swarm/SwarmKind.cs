namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>A variant of the randomized test, with its scenario generator.</summary>
/// <param name="CommandLineOptions">The "swarm" command options that select the variant. Empty for the default.</param>
internal sealed record SwarmKind(string CommandLineOptions, Func<ulong, SwarmPlan> Generate)
{
    public static SwarmKind Default { get; } = new("", seed => SwarmPlan.Generate(seed, VersionMode.Dotted));

    public static SwarmKind VectorClocks { get; } = new("--mode vector_clock", seed => SwarmPlan.Generate(seed, VersionMode.VectorClock));

    public static SwarmKind LastWriteWins { get; } = new("--mode last_write_wins", seed => SwarmPlan.Generate(seed, VersionMode.LastWriteWins));

    public static SwarmKind Growth { get; } = new("--grows true", GrowthScenarioGenerator.Generate);

    public static SwarmKind NodeLoss { get; } = new("--loses true", NodeLossScenarioGenerator.Generate);

    public static SwarmKind BulkWrites { get; } = new("--bulk true", BulkScenarioGenerator.Generate);

    public static SwarmKind PacedScans { get; } = new("--paced true", PacedScanScenarioGenerator.Generate);

    public static SwarmKind Operators { get; } = new("--operators true", OperatorScenarioGenerator.Generate);

    public static SwarmKind Outages { get; } = new("--outages true", LongRunGenerator.GenerateOutages);

    public static SwarmKind Procedures { get; } = new("--procedures true", LongRunGenerator.GenerateProcedures);

    /// <summary>Returns the kind of a production seed if none is requested.</summary>
    public static SwarmKind ForProductionSeed(ulong seed) => (seed % 8) switch
    {
        0 or 4 => Operators,
        2 => Outages,
        3 or 6 => Procedures,
        _ => Default,
    };

    public string FormatReproCommand(ulong seed, SwarmProfile profile)
    {
        var command = $"{SwarmJudge.LineFor(seed)} {CommandLineOptions}".TrimEnd();
        return profile switch
        {
            SwarmProfile.Production => $"{command} --profile production",
            SwarmProfile.Plain => $"{command} --profile plain",
            _ => command,
        };
    }

    public SwarmPlan CreatePlan(ulong seed, SwarmProfile profile) => ProfileGenerator.Apply(Generate(seed), profile);

    /// <summary>Runs a seed. The default profile suits a pinned seed; a search for bugs must pass another.</summary>
    public SwarmOutcome RunSeed(ulong seed, SwarmProfile profile = SwarmProfile.Plain)
    {
        using var run = new SwarmRun(CreatePlan(seed, profile));
        return run.RunAndCheck(FormatReproCommand(seed, profile));
    }
}

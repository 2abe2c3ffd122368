namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>A variant of the randomized test, with its scenario generator.</summary>
/// <remarks>
/// These options select the variants:
/// <list type="bullet">
/// <item><c>--grows true</c> grows a cluster from one or two members, and <c>--loses true</c> permanently loses a
/// machine.</item>
/// <item><c>--bulk true</c> uses slower disks and more clients, because standard runs rarely form bulk puts. Nodes then
/// also crash between sending requests and committing.</item>
/// <item><c>--paced true</c> limits scan pages, anti-entropy responses and in-flight hints to between 1 and 200 bytes,
/// instead of 4 MiB.</item>
/// <item><c>--operators true</c> restores snapshots of one, several or all disks, or starts empty nodes with a longer
/// founders list after the cluster has its identity. In some runs, other members stay down during the audit. After one
/// rollback with N &gt; 1, no reaped value may return. No acknowledged write that is still on a disk may be destroyed,
/// and a write that all its replicas hold after the restore must still be served. The members' ring must not
/// change.</item>
/// <item><c>--outages true</c> injects faults for five seconds. It stops or partitions nodes for longer than the hint
/// lifetime and the grace period, often with full hint stores, and sometimes erases a disk.</item>
/// <item><c>--procedures true</c> adds an operator who carries out up to three procedures of the manual during such
/// faults and reaping: leave, forget, replace, rejoin with an old or empty disk, rebuild, change N, and restore a
/// snapshot. The procedures apply to one member, and the operator waits for a healthy cluster between them.</item>
/// <item><c>--presumptions true</c> commits a plan of joins and leaves, and makes nodes wrongly presume healthy peers
/// lost while the keys move. In some runs, the leaving members are also down or partitioned for a while. No operator
/// gives up a copy that counted toward W, so no write may be lost.</item>
/// <item><c>--slow true</c> runs a rebuild, a return, a join or a leave with large values over slow links, always in
/// the production profile. Some runs kill either side, or reap a delete while the value is still queued. The others
/// must deliver few rows twice.</item>
/// </list>
/// </remarks>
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

    public static SwarmKind Presumptions { get; } = new("--presumptions true", PresumptionScenarioGenerator.Generate);

    public static SwarmKind SlowLinks { get; } = new("--slow true", SlowLinkScenarioGenerator.Generate);

    /// <summary>Returns the kind of a production seed if none is requested.</summary>
    public static SwarmKind ForProductionSeed(ulong seed) => (seed % 8) switch
    {
        0 or 4 => Operators,
        2 => Outages,
        3 or 6 => Procedures,
        7 => Presumptions,
        _ => Default,
    };

    public string FormatReproCommand(ulong seed, SwarmProfile profile)
    {
        var command = $"{SwarmRunner.LineFor(seed)} {CommandLineOptions}".TrimEnd();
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

namespace DynamoKv.Engine.Testing;

/// <summary>Configures the runs of <see cref="Simulate"/>.</summary>
public sealed record SimulateOptions
{
    /// <summary>
    /// The number of runs in a hunt. The environment variable <c>DYNAMOKV_RUNS</c> overrides it. Default: 1,000.
    /// </summary>
    public int Runs { get; init; } = 1_000;

    /// <summary>
    /// The seed from which all runs are derived. The environment variable <c>DYNAMOKV_SEED</c> overrides it. The
    /// default is fixed, so a test makes the same runs every time.
    /// </summary>
    public ulong? Seed { get; init; }

    /// <summary>
    /// The <c>cluster</c>, <c>network</c> and <c>hunt</c> sections of a scenario file, such as
    /// <c>"cluster: { quorum: { n: 3, r: 1, w: 1 } }"</c>. Default: five nodes with N = 3, R = 2 and W = 2. A hunt
    /// varies the latencies unless the <c>network</c> section sets them. The <c>hunt</c> section limits the faults of
    /// nodes and their links, but not those of client requests. Nodes run the protocol of real nodes, unless the cluster
    /// has <c>profile: plain</c>, which is the paper's protocol.
    /// </summary>
    public string? Scenario { get; init; }

    /// <summary>
    /// The folder for the replay page of a failure. Default: <c>dynamokv-replays</c> in the test program's folder.
    /// </summary>
    public string? OutputFolder { get; init; }

    /// <summary>
    /// The real time that the test may run without returning to the simulator before it is reported as blocked. It does
    /// not apply while a debugger is attached. Default: 30 seconds.
    /// </summary>
    public TimeSpan BlockTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Stops the hunt after the current run. A failure that was already found is still reported.</summary>
    public CancellationToken CancellationToken { get; init; }
}

using DynamoKv.Engine.Experiments.Driving;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Reproduces the version history in figure 3 of the Dynamo paper, using nodes Sx, Sy and Sz.</summary>
internal sealed class FigureThree : PublishedExperiment
{
    private static readonly Key ObjectKey = Key.Of("D");
    private static readonly (NodeId X, NodeId Y, NodeId Z) Nodes = (new NodeId("Sx"), new NodeId("Sy"), new NodeId("Sz"));
    private static readonly ImmutableArray<(string Version, string Clocks)> PublishedClocks =
    [
        ("D1", "[(Sx,1)]"), ("D2", "[(Sx,2)]"), ("D3", "[(Sx,2),(Sy,1)]"), ("D4", "[(Sx,2),(Sz,1)]"),
        ("read before D5", "[(Sx,2),(Sy,1)] [(Sx,2),(Sz,1)]"), ("context of that read", "[(Sx,2),(Sy,1),(Sz,1)]"), ("D5", "[(Sx,3),(Sy,1),(Sz,1)]"),
    ];

    /// <inheritdoc/>
    public override string Name => "figure-3";

    /// <inheritdoc/>
    public override string Title => "Vector clocks in figure 3 of the Dynamo paper";

    /// <inheritdoc/>
    public override string Claim =>
        "Versions D1 to D5 have the vector clocks shown in the Dynamo paper. Node Sx coordinates two writes, Sy and Sz "
        + "each coordinate a concurrent write, and a client reconciles the resulting siblings through Sx.";

    /// <inheritdoc/>
    public override string Source =>
        "DeCandia et al., \"Dynamo: Amazon's Highly Available Key-value Store\", SOSP 2007, section 4.4, figure 3";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        [(nameof(VersionMode.Dotted), 1, 1), (nameof(VersionMode.VectorClock), 1, 1)];

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        using var run = new SimulationRun(CreateScenario(Enum.Parse<VersionMode>(part.Case), part.Seed), new MemoryStoreFactory());
        var driver = new RequestDriver(run);
        Write(Nodes.X, "D1", null, d1 => Write(Nodes.X, "D2", d1, d2 =>
        {
            Write(Nodes.Y, "D3", d2, _ => { });
            Write(Nodes.Z, "D4", d2, _ => { });
        }));
        driver.Run(stop);
        driver.Get(Nodes.X, ObjectKey, response =>
        {
            var read = (ClientResponse.Read)response;
            RecordClocks("read before D5", string.Join(' ', read.Versions.Siblings.Select(version => version.Clock)));
            RecordClocks("context of that read", $"{read.Context.Clock}");
            Write(Nodes.X, "D5", read.Context, _ => { });
        });
        driver.Run(stop);

        void Write(NodeId via, string name, CausalContext? context, Action<CausalContext> onWritten) =>
            driver.Put(via, ObjectKey, WriteContent.Text(name), context, response =>
            {
                var written = (ClientResponse.Written)response;
                RecordClocks(name, $"{written.NewVersion?.Clock}");
                onWritten(written.Context);
            });

        void RecordClocks(string version, string clocks) => figures.Note($"{part.Case} {version}", clocks);
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures) =>
        from part in Parts
        from known in PublishedClocks
        let measured = figures.TextOf($"{part.Case} {known.Version}")
        select ResultRowBuilder.FromClaim(
            FormatLabel(part.Case, known.Version), known.Clocks, measured ?? "", 1, measured is null ? null : measured == known.Clocks,
            "The measured clocks must match the published clocks exactly.");

    // Stored results are keyed by mode and version name, so the display label is built separately.
    private static string FormatLabel(string mode, string version) =>
        (mode == nameof(VersionMode.Dotted) ? "Dotted versions: " : "Vector clocks: ") + version switch
        {
            "read before D5" => "clocks of the siblings read before D5",
            "context of that read" => "context returned by the read before D5",
            _ => $"clock of {version}",
        };

    // All three nodes are replicas, so the node that receives a write coordinates it.
    private static Scenario CreateScenario(VersionMode mode, ulong seed) => new()
    {
        Name = "figure 3",
        Seed = seed,
        Members = [new RingMember(Nodes.X, 8), new RingMember(Nodes.Y, 8), new RingMember(Nodes.Z, 8)],
        Node = new NodeOptions { VersionMode = mode, Coordinator = CoordinatorChoice.AnyReplica },
    };
}

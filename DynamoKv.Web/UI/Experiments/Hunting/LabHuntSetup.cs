using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>Supplies the assertion and the workload that a hunt needs, if a run in the Lab has none.</summary>
internal sealed class LabHuntSetup
{
    private const int DefaultClients = 3;
    private const int DefaultKeys = 2;

    private static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(10);

    private static readonly Assertion[] CommonGuarantees =
    [
        new Assertion.Session(SessionGuarantee.ReadYourWrites) { Id = "read-your-writes" },
        new Assertion.Session(SessionGuarantee.MonotonicReads) { Id = "monotonic-reads" },
        new Assertion.StaleReads { Id = "no-stale-reads" },
        new Assertion.NoLostWrites { Id = "no-lost-writes" },
        new Assertion.Linearizable { Id = "linearizable" },
    ];

    private readonly ScenarioFile _file;
    private readonly bool _lacksWorkload;

    public LabHuntSetup(ScenarioFile file)
    {
        _file = file;
        _lacksWorkload = DemoFile.IsEndless(file) || HuntWorkload.From(file) is null;
        Assertion[] own = [.. file.Assertions.Where(assertion => assertion.Expect != Expected.Any)];
        Guarantees = own.Length > 0 && !_lacksWorkload
            ? []
            : [.. own.Select(assertion => assertion with { Expect = Expected.Pass }), .. CommonGuarantees];
    }

    /// <summary>The guarantees to choose from. Empty if the run's scenario can be hunted as it is.</summary>
    public IReadOnlyList<Assertion> Guarantees { get; }

    /// <summary>A sentence that describes the default workload, or null if the run's own workload is used.</summary>
    public string? WorkloadNote => _lacksWorkload
        ? TextTemplate.Format(
            HuntText.DefaultWorkload, DefaultClients, DefaultKeys, DurationText.Exact(DefaultDuration))
        : null;

    public ScenarioFile CreateScenario(Assertion guarantee) => !_lacksWorkload
        ? _file with { Assertions = [guarantee] }
        : _file with
        {
            Summary = "",
            Explanation = "",
            Until = DefaultDuration,
            Settle = DefaultDuration,
            Workload = new WorkloadPart
            {
                Clients = DefaultClients,
                Pace = new ClientPace.Open(5),
                Keys = new KeyPart { Count = DefaultKeys },
            },
            Background = null,
            Faults = [],
            ManualActions = [],
            Assertions = [guarantee],
        };
}

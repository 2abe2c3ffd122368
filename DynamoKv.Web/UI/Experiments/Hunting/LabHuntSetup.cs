using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>Supplies the assertion and the workload that a hunt needs, if a run in the Lab lacks them.</summary>
internal sealed class LabHuntSetup
{
    private const int DefaultClients = 3;
    private const int DefaultKeys = 2;

    // An experiment has thousands of requests per run, so a page would finish few runs within its time limit.
    private const int MaxRequests = 1_000;

    private static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(10);

    private static readonly Assertion[] CommonGuarantees =
    [
        new Assertion.Session(SessionGuarantee.ReadYourWrites) { Id = "read-your-writes" },
        new Assertion.Session(SessionGuarantee.MonotonicReads) { Id = "monotonic-reads" },
        HarmAssertions.NoStaleReads,
        HarmAssertions.NoLostWrites,
        new Assertion.Linearizable { Id = "linearizable" },
    ];

    private readonly ScenarioFile _file;
    private readonly bool _lacksWorkload;

    /// <summary>The workload that replaces the run's own, or null to keep that.</summary>
    private readonly WorkloadPart? _smallWorkload;

    public LabHuntSetup(ScenarioFile file)
    {
        _file = file;
        _lacksWorkload = DemoFile.IsEndless(file) || HuntWorkload.From(file) is null;
        _smallWorkload = _lacksWorkload ? CreateDefaultWorkload() : ShortenIfLong(file);
        Assertion[] own = [.. file.Assertions.Where(assertion => assertion.Expect != Expected.Any)];
        Guarantees = own.Length > 0 && !_lacksWorkload
            ? []
            : [.. own.Select(assertion => assertion with { Expect = Expected.Pass }), .. CommonGuarantees];
    }

    /// <summary>The guarantees to choose from. Empty if the run's scenario can be hunted as it is.</summary>
    public IReadOnlyList<Assertion> Guarantees { get; }

    /// <summary>True if the first choice is to look for the harms that 'dynamokv hunt' would look for.</summary>
    public bool OffersAnyHarm => _file.Assertions.IsEmpty && !_lacksWorkload;

    /// <summary>A sentence that describes the small workload, or null if the run's own workload is used.</summary>
    public string? WorkloadNote => _smallWorkload is { } workload
        ? TextTemplate.Format(
            _lacksWorkload ? HuntText.DefaultWorkload : HuntText.ShortenedWorkload,
            workload.Clients, workload.Keys.Count, DurationText.Exact(DefaultDuration))
        : null;

    /// <param name="guarantee">The only assertion to check, or null to leave the assertions as they are.</param>
    public ScenarioFile CreateScenario(Assertion? guarantee)
    {
        var file = guarantee is null ? _file : _file with { Assertions = [guarantee] };
        return _smallWorkload is null ? file : file with
        {
            Summary = "",
            Explanation = "",
            Until = DefaultDuration,
            Settle = DefaultDuration,
            Workload = _smallWorkload,
            Background = null,
            Faults = [],
            ManualActions = [],
        };
    }

    private static WorkloadPart CreateDefaultWorkload() => new()
    {
        Clients = DefaultClients,
        Pace = new ClientPace.Open(5),
        Keys = new KeyPart { Count = DefaultKeys },
    };

    private static WorkloadPart? ShortenIfLong(ScenarioFile file)
    {
        if (file is not { Assertions: [], Workload: { Clients: > 0, Script: [], Pace: ClientPace.Open pace } workload }
            || pace.PerSecond * file.Until.TotalSeconds <= MaxRequests)
        {
            return null;
        }

        var small = HuntWorkload.Shorten(workload);
        return small with
        {
            Mix = workload.Mix.Delete > 0 ? workload.Mix : small.Mix,
            Keys = small.Keys with { IsPlacedPerSeed = workload.Keys.IsPlacedPerSeed },
        };
    }
}

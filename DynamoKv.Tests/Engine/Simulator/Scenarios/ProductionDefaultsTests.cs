using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Grading;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Tests where the production defaults apply, and that writing a scenario never changes them.</summary>
public sealed class ProductionDefaultsTests
{
    private const string Service = "cluster: { profile: production, service: { time: 4ms } }\n";
    private const string Clients = "workload: { clients: 2, retry: { policy: dotnet_client } }\n";
    private const string Production = "per_seed 0.444ms 5 10s 100ms 5s", Basic = "fixed free 1 250ms 0ms 10s";

    [Theory]
    [InlineData(2, Service + Clients, Production)]
    [InlineData(1, Service + Clients, Basic)]
    [InlineData(2, "cluster: { profile: plain, service: { time: 4ms } }\n" + Clients, Basic)]
    [InlineData(2, "workload: { clients: 2, retry: { policy: timeouts } }", "per_seed - 1 250ms 0ms 10s")]
    [InlineData(2, "workload: { clients: 2, retry: { max: 1, backoff: 8s } }", "per_seed - 1 10s 8s 10s")]
    [InlineData(2, "workload: { clients: 2, retry: { longest_backoff: 9ms } }", "per_seed - 5 10s 9ms 9ms")]
    [InlineData(2, "workload: { clients: 2, keys: { placement: fixed } }", "fixed - - - - -")]
    [InlineData(2, "workload: { clients: 2 }\nby_hand: [{ at: 1s, crash: { node: A } }]", "fixed - - - - -")]
    [InlineData(
        2, "workload: { clients: 2, script: [{ at: 1s, id: g, client: a, get: { key: k } }] }", "fixed - - - - -")]
    [InlineData(2, "cluster: { service: { time: 4ms, background: free } }", "- free - - - -")]
    [InlineData(2, Service + "sweep: { cluster.service.time: [1ms, 9ms] }", "- 0.111ms - - - -", "- 1ms - - - -")]
    [InlineData(
        2, "cluster: { service: { time: 4ms, background: 4ms } }\nsweep: { cluster.service.time: [1ms] }",
        "- 4ms - - - -")]
    [InlineData(2, Service + Clients + "sweep: { cluster.profile: [plain, production] }", Basic, Production)]
    [InlineData(
        2, "workload: { clients: 2, retry: { max: 1 } }\nsweep: { workload.retry.policy: [timeouts, dotnet_client] }",
        "per_seed - 1 250ms 0ms 10s", "per_seed - 1 10s 100ms 5s")]
    [InlineData(
        1, "cluster: { service: { time: 4ms } }\n" + Clients + "sweep: { cluster.profile: [production] }", Basic)]
    [InlineData(
        1, "cluster: { profile: production }\nworkload: { clients: 2 }\n"
            + "sweep: { cluster.service.time: [4ms], workload.retry.policy: [dotnet_client] }",
        Basic)]
    [InlineData(
        1, "sweep: { cluster: [{ profile: production, service: { time: 4ms } }], "
            + "workload: [{ clients: 2, retry: { policy: dotnet_client } }] }",
        Basic)]
    public void Each_cell_has_its_defaults_before_and_after_writing(int format, string fields, params string[] cells)
    {
        var file = Read(format, fields);

        Assert.Equal(cells, DescribeCells(file));
        Assert.Equal(cells, DescribeCells(ScenarioReader.Require(ScenarioWriter.Write(file))));
    }

    [Fact]
    public void A_saved_run_keeps_its_defaults_when_actions_are_added()
    {
        var text = SavedScenario.WithActs(
            ScenarioWriter.Write(Read(2, Service + Clients)), ["{ at: 1s, crash: { node: A } }"]);

        Assert.Equal(Production, Describe(ScenarioReader.ReadStored(text).File!));
    }

    [Fact]
    public void A_run_that_was_stored_without_the_fields_had_the_basic_defaults() =>
        Assert.Equal(Basic, Describe(ScenarioReader.ReadStored(GetText(2, Service + Clients)).File!));

    [Fact]
    public void Another_profile_brings_its_own_defaults()
    {
        var plain = ProductionDefaults.SetProfile(Read(2, Service + Clients), ProtocolProfile.Plain);

        Assert.Equal(Basic, Describe(plain));
        Assert.Equal(Production, Describe(ProductionDefaults.SetProfile(plain, ProtocolProfile.Production)));
    }

    [Fact]
    public void A_real_run_has_the_basic_defaults() =>
        Assert.Equal(Basic, Describe(ExecutedScenario.From(Read(2, Service + Clients))));

    [Fact]
    public void A_hunt_does_not_warn_about_the_default_placement() =>
        Assert.DoesNotContain(
            HuntSetup.Require(Read(2, Clients), new()).Notes,
            note => note.Contains("placement", StringComparison.Ordinal));

    [Fact]
    public void A_challenge_has_the_basic_defaults()
    {
        var reading = ChallengeReader.Read("""
            dynamokv_challenge: 1
            id: read
            title: Read
            level: easy
            text: Read the key.
            scenario: { dynamokv: 2, name: read, until: 1h, settle: 0, cluster: { service: { time: 4ms } },
              workload: { clients: 1, stop: 1s, retry: {} } }
            break_it: { keys: [cart], allow: [get], solution: [ { get: { key: cart } } ],
              goals: [ { text: Read., check: { see: answered, op: get } } ] }
            """);

        Assert.Empty(reading.Problems);
        Assert.Equal(Basic, Describe(reading.Challenge!.Scenario));
    }

    [Theory]
    [InlineData(false, Basic)]
    [InlineData(true, Production)]
    public async Task An_assignment_has_the_basic_defaults_unless_the_export_of_the_lab_states_the_others(
        bool isExported, string expected)
    {
        var text = GetText(2, Service + Clients + "assert: [{ id: kept, kind: no_lost_acked_writes }]");

        var grade = await GradingSamples.CreateGrader(text)
            .GradeAsync(isExported ? ScenarioWriter.Write(ScenarioReader.Require(text)) : text);

        Assert.Equal(expected, Describe(grade.Replays.Single().Scenario));
        Assert.DoesNotContain("ignored", grade.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Service, "Recovery costs a node 0.444 ms per row (cluster.service.background).")]
    [InlineData(
        "faults: [{ id: f, at: 1s, crash: { node: A } }]",
        "Recovery is free, because capacity is unlimited (cluster.service).")]
    [InlineData(Clients, "Clients time out after 10 s per attempt (workload.retry.timeout).")]
    public void The_assumptions_state_the_defaults(string fields, string sentence) =>
        Assert.Contains(sentence, ScenarioAssumptions.Describe(Read(2, fields)).ToArray());

    [Fact]
    public void The_report_of_an_older_run_states_the_cost_of_recovery_that_it_had()
    {
        var cell = SweepCells.Of(Read(2, Service + Clients))[0];
        var run = SweepCellRunner.Run(cell.File, 1, TestContext.Current.CancellationToken);

        Assert.Contains(" 0.444 ms per row", Report(run), StringComparison.Ordinal);
        Assert.Contains(
            "no time per row", Report(run with { Impact = run.Impact! with { CopiedKeys = null } }),
            StringComparison.Ordinal);

        string Report(SweepRun stored) => string.Join(
            ' ',
            RunAssumptions.Describe(SweepReportBuilder.Build([(cell, [(1UL, stored)])], [1UL], []), isReal: false));
    }

    private static IEnumerable<string> DescribeCells(ScenarioFile file) =>
        SweepCells.Of(file).Select(cell => Describe(cell.File));

    // RecoveryDefaultsTests covers the other two fields.
    private static string Describe(ScenarioFile file) => string.Join(
        ' ', DefaultedField.All.Except([DefaultedField.Preload, DefaultedField.Bandwidth]).Select(one => one.Format(file) ?? "-"));

    private static string GetText(int format, string fields) =>
        string.Create(CultureInfo.InvariantCulture, $"dynamokv: {format}\nname: a\nuntil: 2s\nsettle: 1s\n{fields}\n");

    private static ScenarioFile Read(int format, string fields) => ScenarioReader.Require(GetText(format, fields));
}

// Tests how latencies are measured on real nodes and applied to a simulated scenario.
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Calibration;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Calibration;

public sealed class CalibrationTests
{
    private const string Header = """
        dynamokv: 1
        name: small
        cluster: { nodes: [A, B, C], ring: { tokens: 4 }, anti_entropy: off }

        """;

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    private readonly RealRunClock _clock = new(TimeProvider.System);

    [Fact]
    public void Probe_has_a_load_but_no_faults_script_or_loss()
    {
        var probe = CalibrationProbe.Create(Parse("""
            network: { latency: 5ms, loss: 10% }
            workload: { script: [ { id: s, at: 1s, client: ann, get: { key: cart } } ] }
            faults: [ { id: f, at: 2s, crash: { node: A } } ]
            """));

        Assert.Equal((0, 0, 0.0), (probe.Faults.Length, probe.Workload!.Script.Length, probe.Network.Options.Loss));
        Assert.Equal(5, Draw(probe.Network.Options.Latency));
        Assert.True(probe.Workload.Clients > 0);
    }

    [Theory]
    [InlineData("network.latency: [1ms, 2ms]")]
    [InlineData("cluster.disk: [{ latency: 1ms }, { latency: 2ms }]")]
    public void Sweep_over_a_latency_is_refused(string axis) => Assert.Contains(
        "would overwrite",
        Assert.Throws<RealRunException>(() => CalibrationProbe.Create(Parse($"sweep: {{ {axis} }}"))).Message);

    [Fact]
    public void Samples_omit_the_warm_up_and_messages_that_waited_for_a_commit()
    {
        (double Sent, double Processed)[] times = [(-9, -2), (10, 12), (18, 20.1), (30, 33)];
        var traces = new Dictionary<NodeId, NodeTrace>
        {
            [A] = new([], [], [.. times.Select((one, id) => CreateEnd(one.Sent, isSent: true, id))]),
            [B] = new(
                [], [new(At(-5), Milliseconds(9)), new(At(20), Milliseconds(4))],
                [.. times.Select((one, id) => CreateEnd(one.Processed, isSent: false, id))]),
        };

        var samples = CalibrationSamples.FromRun(traces, [], _clock);

        Assert.Equal([2, 3], samples.Messages.Select(message => Math.Round(message.Duration.TotalMilliseconds, 2)));
        Assert.Equal([Milliseconds(4)], samples.Commits);
    }

    [Fact]
    public void Client_delay_excludes_the_node_and_the_wait_for_the_previous_operation()
    {
        var (first, second) = (CreateGet(1, invoked: 1, returned: 10), CreateGet(2, invoked: 10, returned: 17));
        var trace = new NodeTrace([.. Trace(first, 2, 8), .. Trace(second, 11, 16)], [], []);

        var samples = CalibrationSamples.FromRun(
            new Dictionary<NodeId, NodeTrace> { [A] = trace }, [first, second], _clock);

        Assert.Equal([2, 1], samples.ClientDelays.Select(delay => Math.Round(delay.TotalMilliseconds, 2)));
    }

    [Fact]
    public void Samples_replace_the_latencies_of_each_leg_and_link()
    {
        var file = Parse("""
            network:
              latency: 4ms
              loss: 1%
              links: [ { from: A, to: C, add: 20ms }, { from: C, to: A, add: 9ms } ]
            """);
        var samples = CreateSamples(
            (B, MessageLeg.Write, 7), (B, MessageLeg.Read, 5), (B, MessageLeg.Reply, 6), (C, MessageLeg.Read, 26));

        var measured = new MeasuredLatencies(file, samples);

        var saved = ScenarioReader.Read(new CalibratedScenario(measured.Scenario, ["a\nb"]).ToYaml()).File!;
        var (network, links) = (saved.Network.Options, saved.Network.Links);
        Assert.Equal((5, 5, 6), (Draw(network.Legs!.Write), Draw(network.Legs.Read), Draw(network.Legs.Reply)));
        Assert.Equal((1, 2, 0.01), (Draw(network.Client), Draw(saved.Cluster.Disk.CommitLatency), network.Loss));
        Assert.Equal((26, null, 9), (Draw(links[0].Latency), links[0].Added, Draw(links[1].Added)));
        Assert.Equal(["network.legs.ack", "network.links[1]"], measured.Unmeasured);
        Assert.Equal(ProtocolProfile.Production, saved.Cluster.Profile);
    }

    [Fact]
    public void Run_with_too_few_samples_is_refused() => Assert.Contains(
        "only 0 gets",
        Assert.Throws<RealRunException>(() => new MeasuredLatencies(Parse(""), new([], [], []))).Message);

    // With 3 ms per message, 2 ms per commit and 1 ms per client trip, a real get takes 8 ms, and a real put takes
    // 10 ms because the coordinator's commit overlaps the write.
    [Theory]
    [InlineData(10, null, null)]
    [SlowData(20, null, "differs from the real one by more than 30%")]
    [SlowData(10, "Requests were late.", "Requests were late.")]
    public void Calibration_is_checked_against_its_own_run(double realPut, string? overload, string? warning)
    {
        var file = Parse("workload: { clients: 4, rate: { open: 4/s }, coordination: client_driven }");
        var samples = CreateSamples([.. Enum.GetValues<MessageLeg>().Select(leg => (B, leg, 3))]);
        var figures = new RunMetrics { Done = 0, Failed = 0, Unknown = 0, Reads = 0, Stale = 0, MostSiblings = 0 };
        var run = new RunRecord("small", "", 42, "", true, 0, 0, 0, figures with { GetP50 = 8, PutP50 = realPut }, [])
        {
            Real = new RealRunRecord(0, 0, 0, null) { OverloadedBecause = overload },
        };

        var report = LatencyCalibrator.Fit(file, samples, run).Report;

        Assert.Contains(
            report, line => line.Contains($"gets 8 ms simulated and 8 ms real, puts 10 ms simulated and {realPut} ms"));
        var warnings = report.Where(line => line.StartsWith("Warning", StringComparison.Ordinal)).ToArray();
        Assert.Equal(warning is null ? 0 : 1, warnings.Length);
        Assert.All(warnings, line => Assert.Contains(warning!, line));
    }

    private static ScenarioFile Parse(string yaml)
    {
        var (file, problems) = ScenarioReader.Read(Header + yaml);
        Assert.Empty(problems);
        return file!;
    }

    private static TimeSpan Milliseconds(int count) => TimeSpan.FromMilliseconds(count);

    private static int Draw(Latency? latency) => (int)latency!.Draw(new DeterministicRandom(1)).TotalMilliseconds;

    private static CalibrationSamples CreateSamples(
        params (NodeId Receiver, MessageLeg Leg, int Milliseconds)[] kinds) => new(
        [
            .. kinds.SelectMany(kind => Enumerable.Repeat(
                new MessageTransit(0, A, kind.Receiver, kind.Leg, Milliseconds(kind.Milliseconds)),
                MeasuredLatencies.MinSamples)),
        ],
        [.. Enumerable.Repeat(Milliseconds(2), MeasuredLatencies.MinSamples)],
        [.. Enumerable.Repeat(Milliseconds(1), MeasuredLatencies.MinSamples)]);

    private static ObservedAttempt CreateGet(int number, int invoked, int returned) => new()
    {
        Client = "ann",
        Intent = $"ann-{number}",
        Attempt = 1,
        Request = new ClientRequest.Get(new OperationId(A, number), Key.Of("cart"), RequestOptions.None),
        Intended = default,
        Invoked = Instant.After(Milliseconds(invoked)),
        Returned = Instant.After(Milliseconds(returned)),
        Response = new ObservedResponse(default) { Operation = new OperationId(A, number) },
    };

    private TimedTraceEvent[] Trace(ObservedAttempt get, int entered, int answered) =>
    [
        new(At(entered), new TraceEvent.RequestEntered(get.Request)),
        new(At(answered),
            new TraceEvent.ClientAnswered(new ClientResponse.Refused(get.Request.Operation, A, default!, ""))),
    ];

    private MessageSample CreateEnd(double milliseconds, bool isSent, int id) =>
        new(At(milliseconds), isSent, A, B, MessageLeg.Write, id);

    private long At(double milliseconds) =>
        _clock.StartTimestamp + (long)(milliseconds * TimeProvider.System.TimestampFrequency / 1_000);
}

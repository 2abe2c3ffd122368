using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Shapes;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "assert" section of a scenario file.</summary>
internal static class AssertionGrammar
{
    private static readonly ScenarioValueCodec<Expected> ExpectedVerdicts = ScalarCodecs.Choice(("pass", Expected.Pass), ("fail", Expected.Fail), ("any", Expected.Any));

    private static readonly ScenarioValueCodec<HistoryKind?> OperationKinds = ScalarCodecs.Choice<HistoryKind?>(
        ("get", HistoryKind.Read), ("put", HistoryKind.Write), ("delete", HistoryKind.Delete), ("add", HistoryKind.Add));

    private static readonly ScenarioValueCodec<TimeWindow> TimeWindowCodec = new ConvertingCodec<ImmutableArray<TimeSpan>, TimeWindow>(
        new ListCodec<TimeSpan>(ScalarCodecs.Duration),
        ends => ends is [var from, var to] && from < to
            ? new TimeWindow(Instant.After(from), Instant.After(to))
            : ConversionResult<TimeWindow>.Failure("A window must be a start time followed by a later end time, such as [12s, 27s]."),
        window => window is { From: { } from, Until: { } until } ? $"[{FormatDuration(from.SinceStart)}, {FormatDuration(until.SinceStart)}]" : "")
    {
        CustomTypeName = "window",
    };

    private static readonly ScenarioValueCodec<NodeState> NodeStateCodec = ScalarCodecs.CustomString(
        "string", "a node state such as D.has('cart') or D.lacks('cart')", ParseNodeState, state => FormatString(state.ToString()));

    private static readonly ScenarioValueCodec<string> AllFaultsHealedKeyword = ScalarCodecs.Choice(("all_faults_healed", "all_faults_healed"));
    private static readonly ScenarioValueCodec<string> EndKeyword = ScalarCodecs.Choice(("end", "end"));

    public static TaggedUnionCodec<Assertion> Assertion { get; } = new TaggedUnionCodec<Assertion>(
        "an assertion (such as { id: a1, kind: no_lost_acked_writes })", "kind",
        DefineAssertion("no_lost_acked_writes", "Every acknowledged write is still present at the end of the run, or was superseded by a write that descends from it.",
            new Assertion.NoLostWrites()),
        DefineAssertion("no_resurrection", "Deleted values never reappear.", new Assertion.NoResurrection()),
        DefineAssertion("no_false_siblings", "No read returns a version together with one that supersedes it.", new Assertion.NoFalseSiblings()),
        DefineAssertion("set_complete", "Every element whose addition to a set was acknowledged is present at the end of the run.", new Assertion.SetComplete(),
            fields => [fields.Define("max_lost", "Maximum percentage of added elements that may be lost.",
                ScalarCodecs.Fraction, x => x.MaxLost, (x, v) => x with { MaxLost = v })]),
        DefineAssertion("converged", "The replicas of every key converge, and no hints remain.", new Assertion.Converged(TimeSpan.FromSeconds(10)),
            fields =>
            [
                fields.Define("within", "Time allowed for convergence after the last fault ends. For writes made after that, it is measured from the last write.",
                    ScalarCodecs.Duration, x => x.Within, (x, v) => x with { Within = v }),
                fields.Define("after", "Event from which the `within` time limit is measured.", AllFaultsHealedKeyword, _ => "all_faults_healed", (x, _) => x),
            ]),
        DefineAssertion("stale_reads", "The percentage of stale reads is at most `max`. A read is stale if it misses a previously acknowledged write.",
            new Assertion.StaleReads(),
            fields =>
            [
                fields.Define("max", "Maximum percentage of stale reads.", ScalarCodecs.Fraction, x => x.Max, (x, v) => x with { Max = v }),
                WindowField(fields, x => x.Window, (x, v) => x with { Window = v }), OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
            ]),
        DefineAssertion("fresh_probability", "Checks the probability that a read returns the latest acknowledged write.", new Assertion.FreshProbability(),
            fields =>
            [
                fields.Define("at", "Only reads that start at least this long after the write was acknowledged are counted.",
                    ScalarCodecs.Duration, x => x.At, (x, v) => x with { At = v }),
                fields.Define("min", "Minimum percentage of reads that must return the latest write.", ScalarCodecs.Fraction, x => x.Min, (x, v) => x with { Min = v }),
                fields.Define("confidence", "Confidence level of the Wilson interval. If the result is inconclusive at this level, the verdict is unknown.",
                    ScalarCodecs.Fraction, x => x.Confidence, (x, v) => x with { Confidence = v }),
            ]),
        DefineAssertion("pbs_matches", "While no fault is active, the percentage of fresh reads matches the prediction of the Probabilistically Bounded Staleness (PBS) model.",
            new Assertion.PbsMatches(),
            fields =>
            [
                fields.Define("tolerance", "Maximum difference between the measured and predicted percentages.",
                    ScalarCodecs.Fraction, x => x.Tolerance, (x, v) => x with { Tolerance = v }),
                fields.Define("when", "Which reads are counted.", ScalarCodecs.Choice(("no_fault_active", "no_fault_active")), _ => "no_fault_active", (x, _) => x),
            ]),
        DefineAssertion("availability", "The percentage of successful operations is at least `min`. A retried operation counts only once.", new Assertion.Available(),
            fields =>
            [
                fields.Define("op", "Type of operation to check. Defaults to all types.", OperationKinds, x => x.Operation, (x, v) => x with { Operation = v }),
                fields.Define("min", "Minimum percentage of successful operations.",
                    ScalarCodecs.Fraction, x => x.Min, (x, v) => x with { Min = v }), WindowField(fields, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        DefineAssertion("latency", "The latency of successful operations, measured from their scheduled start time, stays within a limit.",
            new Assertion.Latency(TimeSpan.FromSeconds(1)),
            fields =>
            [
                fields.Define("op", "Type of operation to check. Defaults to all types.", OperationKinds, x => x.Operation, (x, v) => x with { Operation = v }),
                fields.Define("p", "Latency percentile to check.", ScalarCodecs.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
                fields.Define("max", "Maximum latency at percentile `p`.",
                    ScalarCodecs.Duration, x => x.Max, (x, v) => x with { Max = v }), WindowField(fields, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        DefineAssertion("recovered", "After a fault ends and the recovery time has passed, at least `p` percent of operations succeed within a latency limit.",
            new Assertion.Recovered(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(1)),
            fields =>
            [
                fields.Define<string>("after", "ID of the fault to recover from. Defaults to the last fault.",
                    ScalarCodecs.Text, x => x.Fault!, (x, v) => x with { Fault = v }),
                fields.Define("within", "Recovery time allowed after the fault ends.", ScalarCodecs.Duration, x => x.Within, (x, v) => x with { Within = v }),
                fields.Define("op", "Type of operation to check. Defaults to all types.", OperationKinds, x => x.Operation, (x, v) => x with { Operation = v }),
                fields.Define("p", "Latency percentile to check.", ScalarCodecs.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
                fields.Define("max", "Maximum latency at percentile `p`. Unsuccessful operations count as exceeding this limit.",
                    ScalarCodecs.Duration, x => x.Max, (x, v) => x with { Max = v }),
            ]),
        DefineAssertion("no_worse", "A metric is no worse in one time window than in another.", new Assertion.NoWorse(default, default),
            fields =>
            [
                fields.Define("figure", "Metric to compare.",
                    ScalarCodecs.Choice(("availability", ServiceMetric.Availability), ("latency", ServiceMetric.Latency), ("stale_reads", ServiceMetric.StaleReads)),
                    x => x.Figure, (x, v) => x with { Figure = v }),
                fields.Define("window", "Time window to evaluate.", TimeWindowCodec, x => x.Window, (x, v) => x with { Window = v }, isRequired: true),
                fields.Define("than", "Baseline time window to compare against.", TimeWindowCodec, x => x.Than, (x, v) => x with { Than = v }, isRequired: true),
                fields.Define("by", "How much worse the metric may be. For latency, this is a percentage of the baseline. For other metrics, it is in percentage points.",
                    ScalarCodecs.Fraction, x => x.By, (x, v) => x with { By = v }),
                fields.Define("op", "Type of operation to check. Defaults to all types.", OperationKinds, x => x.Operation, (x, v) => x with { Operation = v }),
                fields.Define("p", "Latency percentile to check.", ScalarCodecs.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
            ]),
        DefineAssertion("nobody_suspects", "No other node suspects that the given node is unreachable.", new Assertion.NobodySuspects(default),
            fields =>
            [
                fields.Define("node", "Node that must not be suspected.",
                    NameCodecs.Node, x => x.Node, (x, v) => x with { Node = v }, isRequired: true), WindowField(fields, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        DefineAssertion("session", "A session guarantee holds for every client.", new Assertion.Session(SessionGuarantee.ReadYourWrites),
            fields =>
            [
                fields.Define("guarantee", "Session guarantee to check.",
                    ScalarCodecs.Choice(("read_your_writes", SessionGuarantee.ReadYourWrites), ("monotonic_reads", SessionGuarantee.MonotonicReads),
                        ("monotonic_writes", SessionGuarantee.MonotonicWrites), ("writes_follow_reads", SessionGuarantee.WritesFollowReads)),
                    x => x.Guarantee, (x, v) => x with { Guarantee = v }, isRequired: true),
            ]),
        DefineAssertion("linearizable", "Each key behaves as if it had a single copy.", new Assertion.Linearizable(),
            fields =>
            [
                OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
                fields.Define("budget", "Maximum number of search steps per key. If the search needs more, the verdict is unknown. A duration is converted at one million steps per second.",
                    ScalarCodecs.SearchBudget, x => x.Steps, (x, v) => x with { Steps = v }),
            ]),
        DefineAssertion("regular", "Every read returns the latest completed write or a concurrent write.",
            new Assertion.Regular(), fields => [OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v })]),
        DefineAssertion("siblings", "No read returns more than a given number of siblings.", new Assertion.Siblings(1),
            fields => [fields.Define("max", "Maximum number of siblings.", ScalarCodecs.Integer(0, 100_000), x => x.Max, (x, v) => x with { Max = v })]),
        DefineAssertion("hints_drained", "No node holds a hint at the given time.", new Assertion.HintsDrained(TimeSpan.Zero),
            fields => [fields.Define("by", "Time at which the assertion is checked.", ScalarCodecs.Duration, x => x.By, (x, v) => x with { By = v }, isRequired: true)]),
        DefineAssertion("merkle_equal", "All replicas of each range have the same Merkle root at the end of the run.", new Assertion.MerkleEqual(),
            fields => [fields.Define("at", "Time at which the assertion is checked.", EndKeyword, _ => "end", (x, _) => x)]),
        DefineAssertion("durable", "Every acknowledged write survives the loss of any W - 1 disks.", new Assertion.Durable()),
        DefineAssertion("eventually", "A given node eventually stores (or no longer stores) a given key.",
            new Assertion.Eventually(new NodeState(default, true, default), TimeSpan.FromSeconds(10)),
            fields =>
            [
                fields.Define("state", "Expected state, such as `D.has('cart')` or `D.lacks('cart')`.", NodeStateCodec, x => x.State, (x, v) => x with { State = v }, isRequired: true),
                fields.Define("within", "Time allowed to reach the state, measured from the last fault or the key's last write, whichever is later.",
                    ScalarCodecs.Duration, x => x.Within, (x, v) => x with { Within = v }),
            ]));

    private static TaggedUnionCase<Assertion> DefineAssertion<T>(string name, string summary, T empty, Func<MappingFieldFactory<T>, MappingField<T>[]>? createFields = null)
        where T : Assertion
    {
        var fields = new MappingFieldFactory<T>(empty);
        return TaggedUnionCase<Assertion>.ForSubtype(name, new MappingCodec<T>(
            $"assert: {name}", summary, empty,
            [
                fields.Define("id", "Name of the assertion.", ScalarCodecs.Text, x => x.Id, (x, id) => (T)(x with { Id = id }), isRequired: true), .. createFields?.Invoke(fields) ?? [],
                fields.Define("expect", "Expected verdict. Use `fail` when the scenario demonstrates a violation.",
                    ExpectedVerdicts, x => x.Expect, (x, expect) => (T)(x with { Expect = expect })),
            ]));
    }

    private static MappingField<T> WindowField<T>(MappingFieldFactory<T> fields, Func<T, TimeWindow> get, Func<T, TimeWindow, T> set) =>
        fields.Define("window", "Time window to check. Defaults to the whole run.", TimeWindowCodec, get, set);

    private static MappingField<T> OptionalKeyField<T>(MappingFieldFactory<T> fields, Func<T, Key?> get, Func<T, Key?, T> set) =>
        fields.DefineOptional("key", "Key to check. Defaults to all keys.", NameCodecs.Key, get, set);

    private static (bool, NodeState) ParseNodeState(string text)
    {
        var (dot, open) = (text.IndexOf('.', StringComparison.Ordinal), text.IndexOf('(', StringComparison.Ordinal));
        if (dot < 1 || open < dot || !text.EndsWith(')') || !NodeId.IsValid(text[..dot]) || text[(dot + 1)..open] is not ("has" or "lacks"))
        {
            return (false, null!);
        }

        var isKey = Key.TryCreate(text[(open + 1)..^1].Trim().Trim('\'', '"'), out var key, out _);
        return (isKey, new NodeState(new NodeId(text[..dot]), text[(dot + 1)..open] == "has", key));
    }
}

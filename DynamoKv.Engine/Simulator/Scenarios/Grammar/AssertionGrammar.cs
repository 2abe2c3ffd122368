using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>The section "assert": what has to hold.</summary>
internal static class AssertionGrammar
{
    private static readonly Shape<Expected> Expectation = Scalars.Choice(("pass", Expected.Pass), ("fail", Expected.Fail), ("any", Expected.Any));

    private static readonly Shape<HistoryKind?> Operations = Scalars.Choice<HistoryKind?>(
        ("get", HistoryKind.Read), ("put", HistoryKind.Write), ("delete", HistoryKind.Delete), ("add", HistoryKind.Add));

    private static readonly Shape<TimeWindow> Windows = new MadeShape<ImmutableArray<TimeSpan>, TimeWindow>(
        new ListShape<TimeSpan>(Scalars.Duration),
        ends => ends is [var from, var to] && from < to
            ? new TimeWindow(Instant.After(from), Instant.After(to))
            : Made<TimeWindow>.Not("A window must be a start time followed by a later end time, such as [12s, 27s]."),
        window => window is { From: { } from, Until: { } until } ? $"[{ScenarioText.Duration(from.SinceStart)}, {ScenarioText.Duration(until.SinceStart)}]" : "")
    {
        CustomTypeName = "window",
    };

    private static readonly Shape<NodeState> States = Scalars.Parsed(
        "string", "a node state such as D.has('cart') or D.lacks('cart')", ReadState, state => ScenarioText.Text(state.ToString()));

    private static readonly Shape<string> Healed = Scalars.Choice(("all_faults_healed", "all_faults_healed"));
    private static readonly Shape<string> AtEnd = Scalars.Choice(("end", "end"));

    public static TaggedShape<Assertion> Assertion { get; } = new TaggedShape<Assertion>(
        "an assertion (such as { id: a1, kind: no_lost_acked_writes })", "kind",
        Kind("no_lost_acked_writes", "Every acknowledged write is present at the end, or was superseded by a write that had seen it.", new Assertion.NoLostWrites()),
        Kind("no_resurrection", "Deleted values never reappear.", new Assertion.NoResurrection()),
        Kind("no_false_siblings", "No read returns a version together with one that supersedes it.", new Assertion.NoFalseSiblings()),
        Kind("set_complete", "Every acknowledged addition to a set is present at the end.", new Assertion.SetComplete(),
            of => [of.Of("max_lost", "Maximum percentage of additions lost.", Scalars.Share, x => x.MaxLost, (x, v) => x with { MaxLost = v })]),
        Kind("converged", "The replicas of every key converge, and no hints remain.", new Assertion.Converged(TimeSpan.FromSeconds(10)),
            of =>
            [
                of.Of("within", "Time allowed after the last fault (for later writes, after the last write).", Scalars.Duration, x => x.Within, (x, v) => x with { Within = v }),
                of.Of("after", "Point from which `within` is measured.", Healed, _ => "all_faults_healed", (x, _) => x),
            ]),
        Kind("stale_reads", "At most a given percentage of reads miss a previously acknowledged write.", new Assertion.StaleReads(),
            of =>
            [
                of.Of("max", "Maximum percentage of stale reads.", Scalars.Share, x => x.Max, (x, v) => x with { Max = v }),
                Window(of, x => x.Window, (x, v) => x with { Window = v }), OfKey(of, x => x.Key, (x, v) => x with { Key = v }),
            ]),
        Kind("fresh_probability", "Reads that start long enough after a write return that write with a given probability.", new Assertion.FreshProbability(),
            of =>
            [
                of.Of("at", "Minimum time since the write was acknowledged.", Scalars.Duration, x => x.At, (x, v) => x with { At = v }),
                of.Of("min", "Minimum percentage of fresh reads.", Scalars.Share, x => x.Min, (x, v) => x with { Min = v }),
                of.Of("confidence", "Confidence (Wilson interval) needed for a verdict other than unknown.",
                    Scalars.Share, x => x.Confidence, (x, v) => x with { Confidence = v }),
            ]),
        Kind("pbs_matches", "While no fault is active, the percentage of fresh reads matches the PBS model's prediction.", new Assertion.PbsMatches(),
            of =>
            [
                of.Of("tolerance", "Maximum difference from the prediction.", Scalars.Share, x => x.Tolerance, (x, v) => x with { Tolerance = v }),
                of.Of("when", "Which reads are counted.", Scalars.Choice(("no_fault_active", "no_fault_active")), _ => "no_fault_active", (x, _) => x),
            ]),
        Kind("availability", "Enough operations succeed, counting each operation once regardless of retries.", new Assertion.Available(),
            of =>
            [
                of.Of("op", "Operation type to check. Defaults to all.", Operations, x => x.Operation, (x, v) => x with { Operation = v }),
                of.Of("min", "Minimum percentage of successful operations.",
                    Scalars.Share, x => x.Min, (x, v) => x with { Min = v }), Window(of, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        Kind("latency", "The latency of successful operations, measured from their intended start, stays within a limit.",
            new Assertion.Latency(TimeSpan.FromSeconds(1)),
            of =>
            [
                of.Of("op", "Operation type to check. Defaults to all.", Operations, x => x.Operation, (x, v) => x with { Operation = v }),
                of.Of("p", "Latency percentile.", Scalars.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
                of.Of("max", "Maximum latency at percentile `p`.",
                    Scalars.Duration, x => x.Max, (x, v) => x with { Max = v }), Window(of, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        Kind("recovered", "Soon after a fault ends, enough operations succeed within a latency limit.",
            new Assertion.Recovered(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(1)),
            of =>
            [
                of.Of<string>("after", "ID of the fault. Defaults to the last fault.", Scalars.Text, x => x.Fault!, (x, v) => x with { Fault = v }),
                of.Of("within", "Recovery time allowed after the fault ends.", Scalars.Duration, x => x.Within, (x, v) => x with { Within = v }),
                of.Of("op", "Operation type to check. Defaults to all.", Operations, x => x.Operation, (x, v) => x with { Operation = v }),
                of.Of("p", "Latency percentile.", Scalars.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
                of.Of("max", "Maximum latency at percentile `p`. Unsuccessful operations count as too slow.", Scalars.Duration, x => x.Max, (x, v) => x with { Max = v }),
            ]),
        Kind("no_worse", "A metric is no worse in one time window than in another.", new Assertion.NoWorse(default, default),
            of =>
            [
                of.Of("figure", "Metric to compare.",
                    Scalars.Choice(("availability", ServiceFigure.Availability), ("latency", ServiceFigure.Latency), ("stale_reads", ServiceFigure.StaleReads)),
                    x => x.Figure, (x, v) => x with { Figure = v }),
                of.Of("window", "Period to evaluate.", Windows, x => x.Window, (x, v) => x with { Window = v }, isRequired: true),
                of.Of("than", "Baseline period.", Windows, x => x.Than, (x, v) => x with { Than = v }, isRequired: true),
                of.Of("by", "Allowed degradation: relative for latency, otherwise in percentage points.", Scalars.Share, x => x.By, (x, v) => x with { By = v }),
                of.Of("op", "Operation type to check. Defaults to all.", Operations, x => x.Operation, (x, v) => x with { Operation = v }),
                of.Of("p", "Latency percentile.", Scalars.Percentile, x => x.Percentile, (x, v) => x with { Percentile = v }),
            ]),
        Kind("nobody_suspects", "No other node suspects the given node.", new Assertion.NobodySuspects(default),
            of =>
            [
                of.Of("node", "Node that must not be suspected.",
                    Names.Node, x => x.Node, (x, v) => x with { Node = v }, isRequired: true), Window(of, x => x.Window, (x, v) => x with { Window = v }),
            ]),
        Kind("session", "A session guarantee holds for every client.", new Assertion.Session(SessionGuarantee.ReadYourWrites),
            of =>
            [
                of.Of("guarantee", "Session guarantee to check.",
                    Scalars.Choice(("read_your_writes", SessionGuarantee.ReadYourWrites), ("monotonic_reads", SessionGuarantee.MonotonicReads),
                        ("monotonic_writes", SessionGuarantee.MonotonicWrites), ("writes_follow_reads", SessionGuarantee.WritesFollowReads)),
                    x => x.Guarantee, (x, v) => x with { Guarantee = v }, isRequired: true),
            ]),
        Kind("linearizable", "Each key behaves as if it had a single copy.", new Assertion.Linearizable(),
            of =>
            [
                OfKey(of, x => x.Key, (x, v) => x with { Key = v }),
                of.Of("budget", "Search steps allowed per key before the verdict becomes unknown. A duration counts as one million steps per second on any machine.",
                    Scalars.Budget, x => x.Steps, (x, v) => x with { Steps = v }),
            ]),
        Kind("regular", "Every read returns the latest completed write or a concurrent write.",
            new Assertion.Regular(), of => [OfKey(of, x => x.Key, (x, v) => x with { Key = v })]),
        Kind("siblings", "No read returns more than a given number of siblings.", new Assertion.Siblings(1),
            of => [of.Of("max", "Maximum number of siblings.", Scalars.Whole(0, 100_000), x => x.Max, (x, v) => x with { Max = v })]),
        Kind("hints_drained", "No node holds a hint at the given time.", new Assertion.HintsDrained(TimeSpan.Zero),
            of => [of.Of("by", "Time of the check.", Scalars.Duration, x => x.By, (x, v) => x with { By = v }, isRequired: true)]),
        Kind("merkle_equal", "All replicas of each range have the same Merkle root at the end.", new Assertion.MerkleEqual(),
            of => [of.Of("at", "Time of the check.", AtEnd, _ => "end", (x, _) => x)]),
        Kind("durable", "Every acknowledged write survives the loss of any W - 1 disks.", new Assertion.Durable()),
        Kind("eventually", "A node eventually has, or no longer has, a key.", new Assertion.Eventually(new NodeState(default, true, default), TimeSpan.FromSeconds(10)),
            of =>
            [
                of.Of("state", "Expected state, such as `D.has('cart')` or `D.lacks('cart')`.", States, x => x.State, (x, v) => x with { State = v }, isRequired: true),
                of.Of("within", "Time allowed after the last fault or the key's last write, whichever is later.", Scalars.Duration, x => x.Within, (x, v) => x with { Within = v }),
            ]));

    private static TaggedKind<Assertion> Kind<T>(string name, string summary, T empty, Func<MapGrammar<T>, Word<T>[]>? words = null)
        where T : Assertion
    {
        var of = new MapGrammar<T>(empty);
        return TaggedKind<Assertion>.Of(name, new MapShape<T>(
            $"assert: {name}", summary, empty,
            [
                of.Of("id", "Name of the assertion.", Scalars.Text, x => x.Id, (x, id) => (T)(x with { Id = id }), isRequired: true), .. words?.Invoke(of) ?? [],
                of.Of("expect", "Expected verdict. Use `fail` when the scenario demonstrates a violation.",
                    Expectation, x => x.Expect, (x, expect) => (T)(x with { Expect = expect })),
            ]));
    }

    private static Word<T> Window<T>(MapGrammar<T> of, Func<T, TimeWindow> get, Func<T, TimeWindow, T> set) =>
        of.Of("window", "Period to check. Defaults to the whole run.", Windows, get, set);

    private static Word<T> OfKey<T>(MapGrammar<T> of, Func<T, Key?> get, Func<T, Key?, T> set) =>
        of.Maybe("key", "Key to check. Defaults to all keys.", Names.Key, get, set);

    private static (bool, NodeState) ReadState(string text)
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

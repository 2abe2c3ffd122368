// Generates random histories of one key on several replicas and tracks their true causal order.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

/// <summary>The kinds of operation in a generated history.</summary>
internal enum CausalStepKind
{
    /// <summary>A client reads a replica and remembers the context.</summary>
    Read,

    /// <summary>
    /// A client writes with the context from its last read. The context may be stale or from another replica.
    /// </summary>
    PutWithContext,

    /// <summary>A client writes without a context.</summary>
    BlindPut,

    /// <summary>A replica merges the versions of another replica.</summary>
    Exchange,

    /// <summary>A replica starts a new incarnation and resets its counter.</summary>
    Restart,
}

/// <summary>One operation in a generated history. Replicas and clients are identified by index.</summary>
internal readonly record struct CausalStep(CausalStepKind Kind, int Replica, int SourceReplica, int Client, bool IsTombstone);

/// <summary>
/// A reference model that tracks causality without vector clocks. The model stores the exact set of writes that each
/// replica, context and write has observed.
/// </summary>
internal sealed class CausalHistoryModel
{
    public const int ReplicaCount = 4;
    private const int ClientCount = 3;
    private static readonly string[] NodeNames = ["A", "B", "C", "D"];

    private static readonly CausalStepKind[] WeightedStepKinds =
    [
        CausalStepKind.Read, CausalStepKind.Read, CausalStepKind.PutWithContext, CausalStepKind.PutWithContext, CausalStepKind.PutWithContext,
        CausalStepKind.BlindPut, CausalStepKind.Exchange, CausalStepKind.Exchange, CausalStepKind.Exchange, CausalStepKind.Restart,
    ];

    private readonly VersionRules _rules;
    private readonly long[] _counters = new long[ReplicaCount];
    private readonly long[] _incarnations = [1, 1, 1, 1];
    private readonly (VectorClock Context, HashSet<Dot> Seen)[] _clients;
    private long _now;

    public static readonly Gen<CausalStep[]> StepsGenerator = Gen.Select(
        Gen.Int[0, WeightedStepKinds.Length - 1], Gen.Int[0, ReplicaCount - 1], Gen.Int[0, ReplicaCount - 1],
        Gen.Int[0, ClientCount - 1], Gen.Int[0, 4],
        (kind, replica, other, client, tombstone) =>
            new CausalStep(WeightedStepKinds[kind], replica, other, client, tombstone == 0)).Array[1, 40];

    private CausalHistoryModel(VersionRules rules)
    {
        _rules = rules;
        _clients = [.. Enumerable.Range(0, ClientCount).Select(_ => (VectorClock.Empty, new HashSet<Dot>()))];
    }

    /// <summary>The versions that each replica stores.</summary>
    public SiblingSet[] ReplicaVersions { get; } = [.. Enumerable.Repeat(SiblingSet.Empty, ReplicaCount)];

    /// <summary>The writes that each replica has seen, directly or through other replicas.</summary>
    public HashSet<Dot>[] SeenWrites { get; } = [.. Enumerable.Range(0, ReplicaCount).Select(_ => new HashSet<Dot>())];

    /// <summary>The causal past of each write.</summary>
    public Dictionary<Dot, HashSet<Dot>> CausalPastByDot { get; } = [];

    public static CausalHistoryModel FromSteps(VersionMode mode, IEnumerable<CausalStep> steps) => FromSteps(VersionRules.For(mode), steps);

    public static CausalHistoryModel FromSteps(VersionRules rules, IEnumerable<CausalStep> steps)
    {
        var history = new CausalHistoryModel(rules);
        foreach (var step in steps)
        {
            history.ApplyStep(step);
        }

        return history;
    }

    /// <summary>Returns the writes that no other write in the set supersedes.</summary>
    public IEnumerable<Dot> GetConcurrentWrites(IReadOnlyCollection<Dot> seen) =>
        seen.Where(dot => !seen.Any(other => CausalPastByDot[other].Contains(dot))).Order();

    public SiblingSet MergeAllReplicas() => ReplicaVersions.Aggregate(SiblingSet.Empty, _rules.Merge);

    private void ApplyStep(CausalStep step)
    {
        _now++;
        switch (step.Kind)
        {
            case CausalStepKind.Read:
                _clients[step.Client] = (ReplicaVersions[step.Replica].Context, [.. SeenWrites[step.Replica]]);
                break;
            case CausalStepKind.PutWithContext:
                ApplyPut(step, _clients[step.Client].Context, _clients[step.Client].Seen);
                break;
            case CausalStepKind.BlindPut:
                ApplyPut(step, null, SeenWrites[step.Replica]);
                break;
            case CausalStepKind.Exchange:
                ReplicaVersions[step.Replica] = _rules.Merge(ReplicaVersions[step.Replica], ReplicaVersions[step.SourceReplica]);
                SeenWrites[step.Replica].UnionWith(SeenWrites[step.SourceReplica]);
                break;
            default:
                _incarnations[step.Replica]++;
                _counters[step.Replica] = 0;
                break;
        }
    }

    private void ApplyPut(CausalStep step, VectorClock? context, HashSet<Dot> seen)
    {
        var dot = new Dot(TestVersions.CreateActor(NodeNames[step.Replica], _incarnations[step.Replica]), ++_counters[step.Replica]);
        var content = step.IsTombstone ? WriteContent.None : WriteContent.Text(dot.ToString());
        ReplicaVersions[step.Replica] = _rules.Put(ReplicaVersions[step.Replica], context, content, step.IsTombstone, dot, TestVersions.AtSecond(_now));
        CausalPastByDot[dot] = [.. seen];
        SeenWrites[step.Replica].UnionWith(seen);
        SeenWrites[step.Replica].Add(dot);
    }
}

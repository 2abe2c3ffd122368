using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Hunting.Remedies.RemedyChanges;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>Chooses the remedies to try for a violated assertion.</summary>
internal static class RemedyCatalog
{
    /// <summary>Returns the distinct remedies that are relevant to the assertion and change the scenario.</summary>
    public static ImmutableArray<Remedy> Choose(ScenarioFile file, Assertion assertion)
    {
        var unchanged = ScenarioWriter.Write(file);
        bool HasEffect(Remedy change) => ScenarioWriter.Write(change.Apply(file)) != unchanged;

        return
        [
            .. ListCandidates(new RemedyChanges(file), assertion)
                .Select(changes => changes.Where(HasEffect).ToArray())
                .Where(changes => changes.Length > 0)
                .Select(changes => Combine(changes, file))
                .Where(remedy => ScenarioFileValidator.FindFirstError(remedy.Apply(file)) is null)
                .DistinctBy(remedy => ScenarioWriter.Write(remedy.Apply(file))),
        ];
    }

    // Each candidate is a set of changes that are made together.
    private static Remedy[][] ListCandidates(RemedyChanges changes, Assertion assertion) => assertion switch
    {
        Assertion.Linearizable or Assertion.Session { Guarantee: SessionGuarantee.MonotonicReads } =>
        [
            .. ListFreshnessCandidates(changes),
            [SynchronousReadRepair],
            [StrictQuorum, changes.OverlappingQuorums, SynchronousReadRepair],
            [StrictQuorum, changes.OverlappingQuorums, SynchronousReadRepair, DottedVersions, SynchronousDiskWrites],
        ],
        Assertion.StaleReads or Assertion.FreshProbability or Assertion.Regular or Assertion.Session
            or Assertion.NoWorse { Figure: ServiceMetric.StaleReads } => ListFreshnessCandidates(changes),
        Assertion.NoLostWrites or Assertion.SetComplete or Assertion.Durable =>
        [
            .. EachAndAll(DottedVersions, SynchronousDiskWrites, changes.WriteMajority, StrictQuorum),
            [changes.WriteAll],
            [FastAntiEntropy],
        ],
        Assertion.NoResurrection => EachAndAll(DottedVersions, NoReaping, SynchronousDiskWrites),
        Assertion.NoFalseSiblings => [[DottedVersions]],
        Assertion.Siblings => [[DottedVersions], [StrictQuorum, changes.OverlappingQuorums]],
        Assertion.Converged or Assertion.MerkleEqual or Assertion.Eventually =>
            EachAndAll(SloppyQuorum, FastHintDelivery, ReadRepair, FastAntiEntropy),
        Assertion.HintsDrained => [[FastHintDelivery]],
        Assertion.Available or Assertion.Latency or Assertion.Recovered or Assertion.NoWorse =>
            EachAndAll(SloppyQuorum, changes.ClientRetries, SmallestQuorums),
        _ => [],
    };

    private static Remedy[][] ListFreshnessCandidates(RemedyChanges changes) =>
    [
        .. EachAndAll(StrictQuorum, changes.OverlappingQuorums),
        [changes.ReadAll],
        [changes.WriteAll],
        [DottedVersions],
        [SynchronousDiskWrites],
        [StrictQuorum, changes.OverlappingQuorums, DottedVersions, SynchronousDiskWrites],
    ];

    private static Remedy[][] EachAndAll(params Remedy[] changes) =>
        [.. changes.Select(change => new[] { change }), changes];

    private static Remedy Combine(Remedy[] changes, ScenarioFile file)
    {
        ScenarioFile Apply(ScenarioFile target) => changes.Aggregate(target, (soFar, change) => change.Apply(soFar));

        var name = changes is [var only]
            ? only.Name
            : $"{string.Join(", ", changes[..^1].Select(change => change.Name))} and {changes[^1].Name}";
        var changesRequests = !RequestOverrides.List(file).SequenceEqual(RequestOverrides.List(Apply(file)));
        return new Remedy(
            char.ToUpperInvariant(name[0]) + name[1..],
            string.Join(", ", changes.Select(change => change.Settings))
                + (changesRequests ? ", also in requests that override the cluster's settings" : ""),
            Apply);
    }
}

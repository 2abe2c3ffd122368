using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Keeps the passing runs whose writes were most exposed, so that a search can extend them.</summary>
/// <remarks>Runs compete only with runs that have the same kinds and number of faults, which keeps variety.</remarks>
internal sealed class NearMisses<TRun>
    where TRun : class
{
    private const int RunsPerGroup = 4, MaxGroupedFaults = 4, TournamentSize = 3;

    // A run that was extended in vain gradually gives way to newer ones.
    private const double DecayPerUse = 0.97;

    private readonly List<Entry> _entries = [];

    public bool IsEmpty => _entries.Count == 0;

    public void Add(TRun run, ImmutableArray<PlannedFault> faults, ImmutableArray<WriteSupport> supports)
    {
        if (supports.IsEmpty)
        {
            return;
        }

        var kinds = faults.Aggregate(0, (mask, fault) => mask | (1 << (int)HuntFaultKinds.Of(fault).GetValueOrDefault()));
        var group = (kinds, Math.Min(faults.Length, MaxGroupedFaults));
        _entries.Add(new Entry(run, supports, group) { Score = supports[0].Exposure / (1 + (0.1 * faults.Length)) });
        if (_entries.FindAll(entry => entry.Group == group) is { Count: > RunsPerGroup } rivals)
        {
            _entries.Remove(rivals.MinBy(entry => entry.Score)!);
        }
    }

    public (TRun Run, WriteSupport Support) Pick(SwarmRandom random)
    {
        var best = Enumerable.Range(0, TournamentSize).Select(_ => random.Pick(_entries)).MaxBy(entry => entry.Score)!;
        best.Score *= DecayPerUse;
        return (best.Run, best.Supports[random.NextBelow(1 + random.NextBelow(best.Supports.Length))]);
    }

    private sealed record Entry(TRun Run, ImmutableArray<WriteSupport> Supports, (int Kinds, int Count) Group)
    {
        public double Score { get; set; }
    }
}

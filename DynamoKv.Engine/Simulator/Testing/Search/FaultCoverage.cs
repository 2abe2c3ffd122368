using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Counts the requests of a hunt, and the generated faults that occurred while the test was running.</summary>
internal sealed class FaultCoverage
{
    private readonly SortedDictionary<string, long> _faults = new(StringComparer.Ordinal);
    private int _runs;
    private long _requests;

    public void Add(WorldCase worldCase, WorldRunResult result)
    {
        _runs++;
        _requests += result.Attempts.Length;
        var end = Instant.After(new[] { result.SettledAt ?? result.Elapsed, worldCase.File.Until }.Min());
        var nodeFaults = worldCase.File.Faults
            .Where(fault => FindStart(fault, result.Log) <= end)
            .Select(HuntFaultKinds.Of)
            .OfType<HuntFaultKind>()
            .Select(kind => kind == HuntFaultKind.DiskLoss ? "disk loss" : kind.ToString().ToLowerInvariant());
        var clientFaults = worldCase.ClientFaults
            .Where(fault => result.Attempts.Any(attempt =>
                (attempt.Client, attempt.Number) == (fault.Client, fault.Request)
                && attempt.Outcome != AttemptOutcome.Refused
                && !(attempt.SentAt >= result.SettledAt)))
            .Select(fault => fault.Kind switch
            {
                ClientFaultKind.DropRequest => "dropped request",
                ClientFaultKind.LoseResponse => "lost response",
                _ => "delayed request",
            });
        foreach (var name in nodeFaults.Concat(clientFaults))
        {
            _faults[name] = _faults.GetValueOrDefault(name) + 1;
        }
    }

    public HuntReport ToReport(ulong seed, TimeSpan elapsed) =>
        new() { Seed = seed, Runs = _runs, Requests = _requests, Faults = _faults.AsReadOnly(), Elapsed = elapsed };

    private static Instant? FindStart(PlannedFault fault, IReadOnlyList<LogEntry> log) =>
        fault.Start is FaultStart.On on
            ? log.Where(on.Event.Fits).ElementAtOrDefault(on.Event.Nth - 1)?.At + on.Delay
            : fault.EarliestStart;
}

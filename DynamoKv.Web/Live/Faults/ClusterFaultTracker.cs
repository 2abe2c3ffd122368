namespace DynamoKv.Web.Live.Faults;

/// <summary>
/// Tracks the active faults of a real cluster. A fault is active while any member reports it. Faults on an unresponsive
/// member remain active until they expire. Not thread-safe.
/// </summary>
internal sealed class ClusterFaultTracker
{
    private readonly SortedDictionary<string, TrackedFault> _faults = new(StringComparer.Ordinal);

    private sealed record TrackedFault(InjectedFault Fault, SortedSet<NodeId> Members);

    /// <summary>Applies a member's list of active faults and returns the resulting log events.</summary>
    public IReadOnlyList<WorldEvent> ApplyReport(NodeId member, IReadOnlyList<InjectedFault> reported)
    {
        var events = new List<WorldEvent>();
        foreach (var fault in reported)
        {
            if (!_faults.TryGetValue(fault.Id, out var entry))
            {
                _faults.Add(fault.Id, entry = new TrackedFault(fault, []));
                events.Add(new WorldEvent.FaultInjected(fault.Id, FormatDescription(fault)) { Barriers = fault.Barriers });
            }

            entry.Members.Add(member);
        }

        var ended = _faults.Where(known => known.Value.Members.Contains(member) && reported.All(fault => fault.Id != known.Key)).Select(known => known.Key);
        events.AddRange(RemoveFaults(member, [.. ended]));
        return events;
    }

    /// <summary>Ends the expired faults of an unresponsive member and returns the resulting log events.</summary>
    public IReadOnlyList<WorldEvent> ExpireFaults(NodeId member, DateTimeOffset now) => RemoveFaults(
        member, [.. _faults.Where(known => known.Value.Members.Contains(member) && known.Value.Fault.ExpiresAt <= now).Select(known => known.Key)]);

    public IReadOnlyList<WorldEvent> RemoveMember(NodeId member) => ApplyReport(member, []);

    public IReadOnlyList<NodeId> GetAffectedMembers(string id) => _faults.TryGetValue(id, out var entry) ? [.. entry.Members] : [];

    private List<WorldEvent> RemoveFaults(NodeId member, IReadOnlyList<string> ended)
    {
        var events = new List<WorldEvent>();
        foreach (var id in ended)
        {
            _faults[id].Members.Remove(member);
            if (_faults[id].Members.Count == 0)
            {
                _faults.Remove(id);
                events.Add(new WorldEvent.FaultHealed(id));
            }
        }

        return events;
    }

    private static string FormatDescription(InjectedFault fault) => fault.ExpiresAt is { } end
        ? FormattableString.Invariant($"{fault.Description}, until {end.UtcDateTime:HH:mm:ss} UTC")
        : fault.Description;
}

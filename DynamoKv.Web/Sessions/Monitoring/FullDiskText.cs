using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Describes the full members that refuse deletes or have stopped, and names their ways out.</summary>
/// <param name="statuses">The status of every member, which is null if the member does not report one.</param>
/// <param name="getOutage">Returns what is known about the disk of a member without a status.</param>
/// <param name="options">The cluster's settings.</param>
internal sealed class FullDiskText(
    IReadOnlyDictionary<NodeId, NodeSnapshot?> statuses, Func<NodeId, FullDiskOutage> getOutage, NodeOptions options)
{
    private const string GrowDisk = "enlarge the volume, or move the data folder to a larger disk.";
    private const string MakeSpace = "delete large values, " + GrowDisk;

    private static readonly string SmallDeletes = string.Create(
        CultureInfo.InvariantCulture, $"deletes that free less than {DiskReserveRules.MinFreedBytes >> 10} KiB");

    private readonly NodeSnapshot[] _responding = [.. statuses.Values.OfType<NodeSnapshot>().OrderBy(one => one.Self)];

    private readonly ILookup<FullDiskOutage, NodeId> _silent =
        statuses.Where(member => member.Value is null).Select(member => member.Key).Order().ToLookup(getOutage);

    private NodeId[] Stopped => [.. _silent[FullDiskOutage.StoppedAndFull].Concat(_silent[FullDiskOutage.WasFull])];

    private NodeSnapshot[] Limited => Array.FindAll(_responding, RefusesDeletes);

    // The members that have missed a vote, according to the members that proposed it.
    private IEnumerable<NodeId> MissingVoters =>
        _responding.SelectMany(status => status.Reaping?.Nodes ?? []).Where(IsSilent).Distinct().Order();

    /// <summary>
    /// Returns the warning that a member reports about itself while it refuses deletes; otherwise, null. The lines for
    /// the whole cluster replace this warning.
    /// </summary>
    public static string? FormatOwnWarning(NodeSnapshot status) => RefusesDeletes(status)
        ? $"The disk of {status.Self} is full, so the node stores no new values and refuses {SmallDeletes}. "
            + $"To make space, {MakeSpace}"
        : null;

    /// <summary>Returns the findings, followed by the advice. Members in the same state share a line.</summary>
    public List<string> GetLines()
    {
        var limited = Limited;
        var canWait = limited.ToLookup(CanWaitForReaping, status => status.Self);
        var byLevel = limited.ToLookup(status => status.ReserveLevel >= ReserveLevel.Exhausted, status => status.Self);
        string?[] lines =
        [
            Format(_silent[FullDiskOutage.StoppedAndFull],
                "{0} has stopped serving, and its disk is full.",
                "{0} have stopped serving, and their disks are full."),
            Format(_silent[FullDiskOutage.WasFull],
                "The disk of {0} was full when it last responded.",
                "The disks of {0} were full when they last responded."),
            Format(byLevel[false],
                "The disk of {0} is full, so it stores no new values and coordinates no " + SmallDeletes + ".",
                "The disks of {0} are full, so they store no new values and coordinate no " + SmallDeletes + "."),
            Format(byLevel[true],
                "The disk of {0} is full, so it stores no new values and refuses " + SmallDeletes
                    + ", even from other members. A delete that it has missed cannot be reaped.",
                "The disks of {0} are full, so they store no new values and refuse " + SmallDeletes
                    + ", even from other members. A delete that they have missed cannot be reaped."),
            Format(limited.Length > 0 ? MissingVoters : MissingVoters.Intersect(Stopped),
                "{0} is holding up tombstone reaping until it responds or is removed.",
                "{0} are holding up tombstone reaping until they respond or are removed."),
            Advise(canWait[true], "wait for reaping to remove tombstones after the grace period. "
                + "If that is not enough, " + MakeSpace),
            Advise(canWait[false], MakeSpace),
            Advise(Stopped, GrowDisk),
            AdviseRebuild([.. limited.Select(status => status.Self), .. Stopped]),
        ];
        return [.. lines.OfType<string>()];
    }

    private static bool RefusesDeletes(NodeSnapshot status) => status.ReserveLevel >= ReserveLevel.Low;

    private static string? Advise(IEnumerable<NodeId> nodes, string advice) =>
        string.Join(", ", nodes) is { Length: > 0 } names ? $"To make space on {names}, {advice}" : null;

    private static string? Format(IEnumerable<NodeId> nodes, string singular, string plural)
    {
        NodeId[] all = [.. nodes];
        var template = all.Length == 1 ? singular : plural;
        return all.Length == 0 ? null : string.Format(CultureInfo.InvariantCulture, template, string.Join(", ", all));
    }

    private bool IsSilent(NodeId node) => statuses.TryGetValue(node, out var status) && status is null;

    // Every member must vote, so nothing is reaped while one of them is silent.
    private bool CanWaitForReaping(NodeSnapshot status) =>
        options.Reaping is not null && status.Store.Tombstones > 0 && _silent.Count == 0;

    // The other replicas must form a write quorum for the deletes, and must hold all data that the rebuild needs.
    private string? AdviseRebuild(NodeId[] full)
    {
        var quorum = _responding.Select(status => status.Placement?.Quorum).FirstOrDefault(one => one is not null)
            ?? options.Quorum;
        var isPossible = Math.Min(quorum.N, statuses.Count) - full.Length >= quorum.W
            && !_silent.Contains(FullDiskOutage.None)
            && !Array.Exists(_responding, status => status.IsRebuilding || status.Placement?.Next is not null);
        return isPossible
            ? Format(full,
                "You can also delete keys through the other members, and then rebuild {0}.",
                "You can also delete keys through the other members, and then rebuild {0}, one at a time.")
            : null;
    }
}

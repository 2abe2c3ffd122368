// The small cases of restoring a member from its backup.
namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>How the restored member entered the ring.</summary>
internal enum MemberPast { Founded, RejoinedEmpty, RejoinedWithOldDisk }

/// <summary>The members that are running when the restored member starts. The others start later.</summary>
internal enum RunningPeers { All, None, OneNewDisk }

/// <summary>What happens to the restored member before the others start.</summary>
internal enum Interruption { Nothing, Restart, Snapshot }

/// <summary>One way to restore the last member of a small cluster, after the cluster has lost the keys.</summary>
/// <param name="Grows">True if a member joins after the backup, so some restored rows belong elsewhere.</param>
internal sealed record RestoreCase(
    int Size, Quorum Quorum, MemberPast Past, bool Grows, RunningPeers Peers, Interruption Interruption)
{
    public static IEnumerable<RestoreCase> All =>
        from size in Enumerable.Range(3, 2)
        from past in Enum.GetValues<MemberPast>()
        from grows in (bool[])[false, true]
        from peers in Enum.GetValues<RunningPeers>()
        from interruption in Enum.GetValues<Interruption>()
        select new RestoreCase(size, size == 3 ? Quorum.Default : new(2, 1, 2), past, grows, peers, interruption);

    public override string ToString() =>
        $"Restore-N{Quorum.N}-{Past}-{(Grows ? "Grows" : "SameRing")}-{Peers}-{Interruption}";
}

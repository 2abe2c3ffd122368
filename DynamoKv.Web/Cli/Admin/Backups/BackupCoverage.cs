using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Decides whether the files of a cluster backup include a copy from every write quorum.</summary>
/// <remarks>
/// A write has W copies, each for a different replica. A copy is absent if it is a hint, or if its member's file is
/// missing or incomplete. A missing member and the hints for it therefore count once. This count is valid only if
/// all files were read under one ring. Otherwise, a key can move from a member that is not saved yet to one that is.
/// </remarks>
/// <param name="files">What reading each saved file has shown.</param>
/// <param name="incomplete">The members whose files may lack writes that they acknowledged.</param>
/// <param name="hintTargets">The nodes that had undelivered hints waiting for them when the backup started.</param>
internal sealed class BackupCoverage(
    BackupManifest manifest, IReadOnlyList<BackupContents> files, IReadOnlyList<string> incomplete,
    IReadOnlyList<string> hintTargets)
{
    /// <summary>True if every copy of an acknowledged write may be absent from the files.</summary>
    /// <remarks>The files do not record hints, so a later check relies on the manifest.</remarks>
    public bool MayLackWrites => IsMarkedIncomplete || LacksQuorum || SpansRings;

    /// <summary>True if the files and the manifest disagree about the ring or N.</summary>
    /// <remarks>An incomplete file counts as absent, so its ring does not matter.</remarks>
    public bool SpansRings
    {
        get
        {
            var complete = files.Where(file => !file.MayLackWrites).ToList();
            var rings = complete.Select(file => file.Ring).OfType<string>().Distinct().ToList();
            var listed = manifest.Members.Select(part => part.Node).Concat(manifest.Missing);
            return rings.Count > 1
                || rings.SelectMany(BackupOrigin.ListMembers).Except(listed).Any()
                || complete.Exists(file => file.HasRingChanged || (file.ReplicationFactor ?? manifest.N) != manifest.N);
        }
    }

    private bool IsMarkedIncomplete => manifest.Failed || manifest.Partial;

    // Any W members can form a sloppy quorum, so their positions on the ring do not matter.
    private bool LacksQuorum => manifest.Missing.Union(incomplete).Union(hintTargets).Count() >= WriteQuorum;

    private int WriteQuorum => Math.Min(manifest.W, RingSize);

    // A joining member has a file, but the earlier writes did not count it.
    private int RingSize => files.Select(file => file.Ring).OfType<string>()
        .Select(ring => BackupOrigin.ListMembers(ring).Count())
        .Append(manifest.Members.Count + manifest.Missing.Count).Min();

    /// <summary>Says which members' data is absent and what that means, or returns null if none is.</summary>
    public string? Describe()
    {
        if (SpansRings)
        {
            return "A change of the members or of N finished during the backup, or had not reached every member. "
                + "The keys that it moved may be missing from the backup.";
        }

        if (!MayLackWrites && manifest.Missing.Count + incomplete.Count == 0)
        {
            return null;
        }

        var missing = manifest.Missing.Count == 0 ? ""
            : $"The backup does not include {string.Join(", ", manifest.Missing)}. ";
        var partial = incomplete.Count == 0 ? ""
            : $"The backup may have only part of the data of {string.Join(", ", incomplete)}. ";
        var hints = LacksQuorum && hintTargets.Count > 0
            ? $"The backup does not include the undelivered hints for {string.Join(", ", hintTargets)}. "
            : IsMarkedIncomplete && !LacksQuorum ? "The backup does not include hints that were undelivered. " : "";
        var consequence = MayLackWrites
            ? $"Because the write quorum is {WriteQuorum}, some acknowledged writes may be missing from the backup."
            : $"The other members' files contain every write that was acknowledged by {WriteQuorum} of its replicas.";
        return missing + partial + hints + consequence;
    }
}

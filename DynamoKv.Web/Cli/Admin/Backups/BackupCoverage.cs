namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Decides whether the files of a cluster backup include a member of every write quorum.</summary>
/// <param name="incomplete">The members whose files may lack writes that they acknowledged.</param>
internal sealed class BackupCoverage(BackupManifest manifest, IReadOnlyList<string> incomplete)
{
    /// <summary>True if the missing members may hold every remaining copy of an acknowledged write.</summary>
    public bool NeedsMissingMembers => manifest.Missing.Count > 0 && MayLackWrites;

    // Any W members can form a sloppy quorum, so their positions on the ring do not matter.
    private bool MayLackWrites => manifest.Missing.Count + incomplete.Count >= WriteQuorum;

    private int WriteQuorum => Math.Min(manifest.W, manifest.Members.Count + manifest.Missing.Count);

    /// <summary>Says which members' data is absent and what that means, or returns null if none is.</summary>
    public string? Describe()
    {
        if (manifest.Missing.Count + incomplete.Count == 0)
        {
            return null;
        }

        var missing = manifest.Missing.Count == 0 ? ""
            : $"The backup does not include {string.Join(", ", manifest.Missing)}. ";
        var partial = incomplete.Count == 0 ? ""
            : $"The backup may have only part of the data of {string.Join(", ", incomplete)}. ";
        var consequence = MayLackWrites
            ? $"Because the write quorum is {WriteQuorum}, some acknowledged writes may be missing from the backup."
            : $"The other members' files contain every write that was acknowledged by {WriteQuorum} of its replicas.";
        return missing + partial + consequence;
    }
}

using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The verified backups of a cluster's members, merged into the lines that an export would have had.</summary>
/// <param name="warnings">Receives one line for each key that an import would refuse.</param>
internal sealed class BackupImportSource(
    IReadOnlyList<string> paths, IReadOnlyList<BackupContents> files, TextWriter warnings) : IImportSource
{
    public string Noun => "backup";

    public IReadOnlyList<string?> Clusters => [.. files.Select(file => file.Cluster)];

    public long RefusedKeyCount { get; private set; }

    public static async Task<BackupImportSource> OpenFolderAsync(
        AdminCommandContext call, string folder, UndoPeriod? period)
    {
        folder = Path.GetFullPath(folder);
        var manifest = BackupManifest.Read(folder);
        var files = await BackupVerifier.VerifyFolderAsync(call, folder, manifest, CheckWriteTimes(folder, period));
        EnsureImportable(folder, files, period);
        return new([.. manifest.Members.Select(member => member.GetPath(folder))], files, call.ErrorOutput);
    }

    public static BackupImportSource OpenFile(AdminCommandContext call, BackupInput input, UndoPeriod? period)
    {
        var file = BackupVerifier.Verify(call, input.Name, input.ReadLines(), CheckWriteTimes(input.Name, period));
        EnsureImportable(input.Name, [file], period);
        return !call.HasOption("partial") && DescribeMissingWrites(file) is { } reason
            ? throw new RestoreRefusedException(
                $"{input.Name} may lack acknowledged writes, because {reason}. Nothing was imported. Specify the "
                + "folder that 'backup --all' wrote, or add --partial to accept an incomplete backup.")
            : new BackupImportSource([input.Path], [file], call.ErrorOutput);
    }

    public IEnumerable<SourceLine> ReadLines(string prefix)
    {
        var backups = paths.Select(path =>
            new BackupReader(node: null).ReadRows(LineFile.Read(BackupFileReader.Open(path), path)));
        var takenAt = files.Min(file => file.CreatedAt);
        var number = 0L;
        foreach (var (key, versions) in BackupMerger.Merge(backups, VersionRules.For(NodeOptions.AllFeatures.VersionMode)))
        {
            if (!versions.HasLiveValue || !key.Text.StartsWith(prefix, StringComparison.Ordinal))
            {
                continue;
            }

            var line = ApiJson.SerializeToUtf8Bytes(ExportLineFactory.Create(key, versions, takenAt, position: null));
            if (FindExceededLimit(versions, line.Length) is { } problem)
            {
                RefusedKeyCount++;
                warnings.WriteLine(
                    $"The key {ImportReport.Quote(key.Text)} cannot be imported, because {problem}. To recover it, "
                    + "restore the backup into a stopped node, and merge the key's siblings there.");
                continue;
            }

            yield return new SourceLine(++number, line);
        }
    }

    // A backup is not a snapshot, so one that started before the period can still contain writes from the period.
    private static Action<SiblingSet>? CheckWriteTimes(string name, UndoPeriod? period)
    {
        if (period is null)
        {
            return null;
        }

        // A write that is dated in the future came from a wrong clock, and says nothing about the backup's time.
        var end = period.Until ?? Instant.After(TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch);
        return versions => period.EnsureTakenEarlier(
            name, versions.Siblings.Max(version => version.WrittenAt <= end ? version.WrittenAt : (Instant?)null));
    }

    private static void EnsureImportable(string name, IReadOnlyList<BackupContents> files, UndoPeriod? period)
    {
        if (files.Any(file => file.IsSetAside))
        {
            throw new RestoreRefusedException(
                $"{name} holds values that a node set aside after a disk rollback, and most of them were deleted or "
                + "overwritten. Nothing was imported. Specify a backup, or restore the file into its stopped node.");
        }

        period?.EnsureTakenEarlier(name, files.Max(file => file.CreatedAt));
    }

    private static string? DescribeMissingWrites(BackupContents file) => file switch
    {
        { Ring: null } => "it does not state whether its cluster had other members",
        _ when BackupOrigin.ListMembers(file.Ring).Count() is > 1 and var count =>
            $"it is the backup of one of {count} members",
        { MayLackWrites: true } => "the node was rebuilding or had corrupt rows",
        { HasRingChanged: true } => "the members or N changed during the backup",
        _ => null,
    };

    private static string? FindExceededLimit(SiblingSet versions, int lineBytes) =>
        versions.LiveCount > ImportLine.MaxSiblings
            ? $"it has {versions.LiveCount} siblings, and the limit is {ImportLine.MaxSiblings}"
            : lineBytes > ImportLine.MaxBytes ? $"its siblings exceed the limit of {ImportLine.MaxBytes >> 20} MiB"
            : null;
}

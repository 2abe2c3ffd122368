using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The verified backups of a cluster's members, merged into the lines that an export would have had.</summary>
/// <param name="warnings">Receives one line for each key that an import would refuse.</param>
internal sealed class BackupImportSource(
    IReadOnlyList<string> paths, IReadOnlyList<BackupContents> files, TextWriter warnings) : IImportSource
{
    // A write that is dated later than this after a backup's start probably came from a wrong clock.
    private static readonly TimeSpan MaxUsualDuration = TimeSpan.FromHours(1);

    private readonly List<Key> _refusedKeys = [];

    public string Noun => "backup";

    // A member that had not learned the identity yet still belongs to the cluster of the others.
    public IReadOnlyList<string?> Clusters =>
        [.. files.Select(file => file.Cluster).Where(cluster => cluster is not null).DefaultIfEmpty()];

    public Instant? TakenAt => files.Min(file => file.CreatedAt);

    /// <summary>The time of the latest reaped delete, zero if there is none, or null if no file states it.</summary>
    public Instant? ReapedUntil => files.Max(file => file.ReapedUntil);

    /// <summary>Receives every selected key that has a value or a tombstone.</summary>
    public Action<Key>? KeyObserver { get; set; }

    public IReadOnlyList<Key> RefusedKeys => _refusedKeys;

    public long RepeatedKeyCount => 0;

    /// <summary>Selects the keys that are left out, or null to read all keys.</summary>
    public UnchangedKeyFilter? Unchanged { get; set; }

    /// <summary>True to also read the deleted keys, as lines without siblings.</summary>
    public bool IncludesDeletes { get; set; }

    public static async Task<BackupImportSource> OpenFolderAsync(
        AdminCommandContext call, string folder, UndoPeriod? period)
    {
        folder = Path.GetFullPath(folder);
        var manifest = BackupManifest.Read(folder);
        var writes = new FirstWriteInPeriod(period);
        var files = await BackupVerifier.VerifyFolderAsync(call, folder, manifest, writes.Inspect);
        EnsureImportable(folder, files, period, writes.Time);
        return new([.. manifest.Members.Select(member => member.GetPath(folder))], files, call.ErrorOutput);
    }

    public static BackupImportSource OpenFile(AdminCommandContext call, BackupInput input, UndoPeriod? period)
    {
        var writes = new FirstWriteInPeriod(period);
        var file = BackupVerifier.Verify(call, input, writes.Inspect);
        EnsureImportable(input.Name, [file], period, writes.Time);
        return !call.HasOption("partial") && DescribeMissingWrites(file) is { } reason
            ? throw new RestoreRefusedException(
                $"{input.Name} may lack acknowledged writes, because {reason}. Nothing was imported. Specify the "
                + "folder that 'backup --all' wrote, or add --partial to accept an incomplete backup.")
            : new BackupImportSource([input.Path], [file], call.ErrorOutput);
    }

    public IEnumerable<SourceLine> ReadLines(string prefix)
    {
        var backups = paths.Select(path =>
            new BackupReader(node: null).ReadRows(LineFile.ReadUtf8(BackupFileReader.Open(path), path)));
        var takenAt = TakenAt;
        var (number, hasReadValue) = (0L, false);
        foreach (var (key, versions) in BackupMerger.Merge(backups, VersionRules.For(NodeOptions.AllFeatures.VersionMode)))
        {
            var isDelete = !versions.HasLiveValue;
            if ((isDelete && !IncludesDeletes) || !key.Text.StartsWith(prefix, StringComparison.Ordinal))
            {
                continue;
            }

            KeyObserver?.Invoke(key);

            // The first value is always sent, so that the server checks the request and returns a summary.
            if ((hasReadValue || isDelete) && Unchanged?.TrySkip(key, versions) == true)
            {
                number++;
                continue;
            }

            var line = ApiJson.SerializeToUtf8Bytes(ExportLineFactory.Create(key, versions, takenAt, position: null));
            if (FindExceededLimit(versions, line.Length) is { } problem)
            {
                _refusedKeys.Add(key);
                warnings.WriteLine(
                    $"The key {DataText.Quote(key.Text)} cannot be imported, because {problem}. To recover it, "
                    + "restore the backup into a stopped node, and merge the key's siblings there.");
                continue;
            }

            hasReadValue |= !isDelete;
            yield return new SourceLine(++number, key, line, isDelete);
        }
    }

    private static void EnsureImportable(
        string name, IReadOnlyList<BackupContents> files, UndoPeriod? period, Instant? firstWriteInPeriod)
    {
        if (files.Any(file => file.IsSetAside))
        {
            throw new RestoreRefusedException(
                $"{name} holds values that a node set aside after a disk rollback, and most of them were deleted or "
                + "overwritten. Nothing was imported. Specify a backup, or restore the file into its stopped node.");
        }

        // A backup is not a snapshot, so one that started before the period can still contain writes from the period.
        // If such a write is implausibly late, the server skips only its key.
        var startedAt = files.Max(file => file.CreatedAt);
        period?.EnsureTakenEarlier(name, startedAt);
        period?.EnsureTakenEarlier(name, firstWriteInPeriod - startedAt > MaxUsualDuration ? null : firstWriteInPeriod);
    }

    private static string? DescribeMissingWrites(BackupContents file) => file switch
    {
        { Ring: null } => "it does not state whether its cluster had other members",
        _ when BackupOrigin.ListMembers(file.Ring).Count() is > 1 and var count =>
            $"it is the backup of one of {count} members",
        _ => file.DescribeIncompleteness(),
    };

    private static string? FindExceededLimit(SiblingSet versions, int lineBytes) =>
        versions.LiveCount > ImportLine.MaxSiblings
            ? $"it has {versions.LiveCount} siblings, and the limit is {ImportLine.MaxSiblings}"
            : lineBytes > ImportLine.MaxBytes ? $"its siblings exceed the limit of {ImportLine.MaxBytes >> 20} MiB"
            : null;

    private sealed class FirstWriteInPeriod(UndoPeriod? period)
    {
        private readonly Lock _lock = new();

        public Instant? Time { get; private set; }

        public Action<SiblingSet>? Inspect => period is null ? null : versions =>
        {
            foreach (var time in versions.Siblings.Select(version => version.WrittenAt))
            {
                if (time >= period.From && time <= period.Until)
                {
                    lock (_lock)
                    {
                        Time = Time < time ? Time : time;
                    }
                }
            }
        };
    }
}

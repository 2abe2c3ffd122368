// The errors and warnings that the restore command reports.
using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Thrown when a backup is not restored. The message says why and what to do next.</summary>
internal sealed class RestoreRefusedException(string message) : Exception(message);

/// <summary>Formats warnings and errors about old backups, which can resurrect deleted keys when restored.</summary>
internal static class RestoreMessages
{
    public const string OverrideOption = "--deleted-keys-may-return";

    public static string FormatRejection(RestoreReport report, TimeSpan grace) => report.IsSetAside
        ? "This file holds values that the node set aside after a disk rollback, because other replicas no longer had "
        + "them. Nothing was restored, because deleted or overwritten values would reappear on all members. "
        + $"Use {OverrideOption} to restore anyway."
        : $"{FormatReason(report, grace)}. {FormatKeysAtRisk(report)} "
        + "Nothing was restored, because keys deleted since the backup would reappear on all members. "
        + $"Use {OverrideOption} to restore anyway, or start the node without a "
        + "backup and let it rebuild its data from the other members.";

    /// <summary>Returns a warning if deleted keys may have reappeared; otherwise, null.</summary>
    public static string? FormatWarning(RestoreReport report, TimeSpan grace) => report switch
    {
        { Returning: 0 } => null,
        { IsSetAside: true } => "Any of these values that had been deleted or overwritten have reappeared.",
        { Age: null } =>
            $"The backup has no timestamp. {FormatKeysAtRisk(report)} If the backup is "
            + $"older than {DurationText.Coarse(grace)}, keys deleted since then have reappeared.",
        _ when report.HasForgotten || report.Age >= grace =>
            $"{FormatReason(report, grace)}. {FormatKeysAtRisk(report)} Any of these "
            + "keys that were deleted since the backup have reappeared.",
        _ => null,
    };

    /// <summary>Returns a warning if the backup skipped corrupt rows or has too few rows; otherwise, null.</summary>
    public static string? FormatShortfall(long rows, long missing, long corrupt) =>
        corrupt > 0 ? $"The backup is incomplete, because the node had {CountedNoun.Format(corrupt, "corrupt row")}. "
            + "Prefer another backup."
        : missing == 0 ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"The backup has {rows:N0} rows, but the node had {rows + missing:N0} when the backup started. Unless "
            + $"those rows were reaped or moved meanwhile, the backup is incomplete. Prefer another backup.");

    public static string? FormatRebuildWarning(bool wasRebuilding, string file) => wasRebuilding
        ? $"The backup in {Path.GetFileName(file)} may lack keys, because the node was rebuilding. Prefer a "
            + "backup made when 'admin status' no longer lists the rebuild."
        : null;

    private static string FormatReason(RestoreReport report, TimeSpan grace) => report.HasForgotten
        ? "This node has already reaped the tombstones of deletes made after the backup"
        : $"The backup is {DurationText.Coarse(report.Age!.Value)} old, and the cluster can reap tombstones after {DurationText.Coarse(grace)}";

    private static string FormatKeysAtRisk(RestoreReport report) => report.WasEmpty
        ? string.Create(CultureInfo.InvariantCulture,
            $"The node's database was empty, so there is no way to tell which of "
            + $"the backup's {report.Returning:N0} live keys have been deleted.")
        : string.Create(CultureInfo.InvariantCulture,
            $"The node's database has no record of the backed-up values for "
            + $"{report.Returning:N0} of the backup's {report.Rows:N0} keys.");
}

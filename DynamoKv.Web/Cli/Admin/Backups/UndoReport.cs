using System.Text.Json.Nodes;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints what an undo is based on, and which of the changed keys it leaves.</summary>
internal sealed class UndoReport(AdminCommandContext call, IImportSource source)
{
    // A nightly backup is at most a day old, so an older one is probably the wrong folder.
    private static readonly TimeSpan MaxUsualAge = TimeSpan.FromDays(2);

    private bool IsDryRun => call.HasOption("dry-run");

    public static JsonArray ToJson(IEnumerable<RemainingKey> keys) =>
    [
        .. keys.Select(key => new JsonObject
        {
            ["key"] = key.Change.Key,
            ["change"] = key.Change.Change,
            ["changed_at"] = key.Change.ChangedAt,
            ["reason"] = key.Reason,
        }),
    ];

    /// <summary>Also states the period, so that an interrupted command can be repeated.</summary>
    public async Task PrintIntroductionAsync(UndoPeriod period, Instant? reapedUntil)
    {
        await call.WarnAsync(source.TakenAt is { } time
            ? $"The {source.Noun} is from {UtcTimeText.ToSecond(time)}, and is "
                + $"{DurationText.Coarse(period.ServerTime - time)} old."
            : $"The {source.Noun} does not state its time.");
        await call.WarnAsync(period.From - source.TakenAt is { } gap && gap > MaxUsualAge
            ? $"Warning: The {source.Noun} is {DurationText.Coarse(gap)} older than the period. The restored keys "
                + "lose every change since then, so use a later one if you have it."
            : null);
        var until = UtcTimeText.Exact(period.Until);
        await call.WarnAsync(
            $"The period is from {UtcTimeText.Exact(period.From)} until {until}. The undo applies to all changes to the "
            + $"{source.Noun}'s keys in the period, including those of other clients."
            + (call.HasOption("changed-until") ? "" : $" To use the same period again, add --changed-until {until}."));
        await call.WarnAsync(ChangedKeyQuery.DescribeReapedDeletes(period.From, reapedUntil) is { } reaped
            ? $"Warning: {reaped} The undo cannot tell such deletes from those outside the period."
            : null);
    }

    /// <summary>Lists the remaining keys of a dry run.</summary>
    public async Task PrintKeysAsync(IEnumerable<RemainingKey> keys)
    {
        foreach (var ((key, change, changedAt), reason) in IsDryRun ? keys : [])
        {
            await call.Output.WriteLineAsync(
                $"{ChangedKeyQuery.FormatColumns(changedAt, change)}  {DataText.Quote(key)} would be left: "
                + Describe(reason));
        }
    }

    /// <param name="keys">The remaining keys, or null if they are unknown.</param>
    public Task PrintCountAsync(IReadOnlyList<RemainingKey>? keys)
    {
        var reasons = keys?.CountBy(key => key.Reason)
            .Select(group => string.Create(CultureInfo.InvariantCulture, $"  {group.Value} because {Describe(group.Key)}"));
        var heading = $"Some keys that may have changed in the period {(IsDryRun ? "would not be" : "were not")} restored"
            + (IsDryRun ? ":" : " (--dry-run lists them):");
        var total = $"Changed keys that {(IsDryRun ? "would remain" : "remain")}: "
            + (keys?.Count.ToString(CultureInfo.InvariantCulture) ?? "not checked");
        return call.Output.WriteLineAsync(
            keys is [_, ..] ? string.Join(call.Output.NewLine, [heading, .. reasons!, total]) : total);
    }

    private string Describe(string reason) => reason switch
    {
        UndoRemainder.NotInBackup => $"the key has no value in the {source.Noun}",
        ImportSkip.Before => "the key also has a version from before the period",
        ImportSkip.After => "the key also has a version from after the period",
        ImportSkip.Missing => $"the key is missing and cannot be dated ({RestoreMessages.OverrideOption} restores it)",
        ImportSkip.Expired => $"the value in the {source.Noun} has expired",
        _ => "the key had an error",
    };
}

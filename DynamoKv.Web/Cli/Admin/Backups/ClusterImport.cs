using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Api.Listings;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Imports a backup or an export into a running cluster.</summary>
internal static class ClusterImport
{
    /// <param name="open">Validates the files, which can take long, so the period's end is fixed first.</param>
    public static async Task<int> RunAsync(
        AdminCommandContext call, ChangePeriod? period, Func<UndoPeriod?, Task<IImportSource>> open)
    {
        using var progress = new ImportProgress(call);
        var server = period is null ? null : await QueryServerAsync(call);
        var undo = period is null ? null : UndoPeriod.Create(period, ApiDtoMapper.FromSeconds(server!.Timestamp));
        var source = await open(undo);
        server ??= await QueryServerAsync(call);
        (source as ExportImportSource)?.RefuseFutureLines(server);
        if (undo is not null)
        {
            await new UndoReport(call, source).PrintIntroductionAsync(
                undo, server.ReapedUntil is { } time ? ApiDtoMapper.FromSeconds(time) : null);
        }

        await ClusterIdentityCheck.RefuseOtherClusterAsync(call, source, server);
        return await ImportAsync(call, source, undo, server, progress);
    }

    private static async Task<int> ImportAsync(
        AdminCommandContext call, IImportSource source, UndoPeriod? undo, ImportSummary server, ImportProgress progress)
    {
        // This cluster's deletes say nothing about the keys of a copy or a recovery.
        var mayReturn = call.HasOption("deleted-keys-may-return")
            || (undo is null && ClusterIdentityCheck.IsEntirelyForeign(source, server));
        progress.IsRecovery = ClusterIdentityCheck.FindOtherCluster(source, server) is not null
            && !call.HasOption("accept-other-cluster");

        var deletes = await SourceDeletePolicy.SelectAsync(call, source, server, isUndo: undo is not null);
        (source as BackupImportSource)?.IncludesDeletes = deletes is not null;
        var reaped = deletes == ImportParameters.ApplyDeletes && source is BackupImportSource later
            ? await ReapedDeleteCheck.StartAsync(call, later)
            : null;

        // An export may be a small selection of keys, or have edited values with their old times.
        var unchanged = undo is not null && source is BackupImportSource backup ? backup.Unchanged = new() : null;
        var remainder = undo is null ? null : await UndoRemainder.QueryAsync(call, undo, source.Noun, unchanged);
        var report = new ImportReport(call, source, progress, isUndo: undo is not null, remainder);
        var query = CreateQuery(call, undo, remainder, mayReturn, deletes);
        ImportSummary summary;
        try
        {
            summary = await new ImportSender(call, report, progress).SendAsync(source, query);
        }
        catch (Exception failure) when (progress.HasSentLines
            && failure is ServerUnreachableException or RequestRejectedException or RestoreRefusedException)
        {
            await report.PrintUnfinishedSummaryAsync(progress.Confirmed);
            await call.WarnAsync($"{failure.Message} The import is incomplete. {progress.DescribeEarlyEnd()}");
            return failure is ServerUnreachableException ? ExitCodes.ServerUnreachable : ExitCodes.Failure;
        }

        return await FinishAsync(call, source, report, unchanged?.AddSkipped(summary) ?? summary, reaped);
    }

    private static async Task<int> FinishAsync(
        AdminCommandContext call, IImportSource source, ImportReport report, ImportSummary summary,
        ReapedDeleteCheck? reaped)
    {
        var refused = source.RefusedKeys.Count;
        var keptCopies = reaped is null ? null : await reaped.RunAsync();
        var isIncomplete = summary.Withheld > 0 || summary.Unselected?.Missing > 0 || keptCopies is not null;
        await report.PrintSummaryAsync(summary with
        {
            Done = summary.Done && refused == 0 && !isIncomplete,
            Lines = summary.Lines + refused,
            Failed = summary.Failed + refused,
            MissingLines = source is ExportImportSource { HasMissingLines: true },
            SourceDeletes = reaped is { Count: > 0 } && summary.SourceDeletes is { } deletes
                ? deletes with { Unrecorded = reaped.Count }
                : summary.SourceDeletes,
        });
        await call.WarnAsync(keptCopies);
        return summary.Failed + refused > 0 ? ExitCodes.Failure
            : isIncomplete ? ExitCodes.Incomplete
            : ExitCodes.Success;
    }

    // An empty dry run reports the server's time and cluster.
    private static async Task<ImportSummary> QueryServerAsync(AdminCommandContext call)
    {
        var query = QueryString.Create(ImportParameters.Overwrite.Name, "false")
            .Add(ImportParameters.DryRun.Name, "true");
        return (await ImportRequest.SendAsync(call.Client, query, [])).Summary;
    }

    private static QueryString CreateQuery(
        AdminCommandContext call, UndoPeriod? period, UndoRemainder? remainder, bool deletedKeysMayReturn,
        string? sourceDeletes)
    {
        (QueryParameter Parameter, string? Value)[] values =
        [
            (ImportParameters.Overwrite, call.HasOption("overwrite") ? "true" : "false"),
            (ImportParameters.DryRun, call.HasOption("dry-run") ? "true" : null),
            (ImportParameters.ChangedFrom, FormatSeconds(period?.From)),
            (ImportParameters.ChangedUntil, FormatSeconds(period?.Until)),
            (ImportParameters.DeletedKeysMayReturn, deletedKeysMayReturn ? "true" : null),
            (ImportParameters.ListSkipped, remainder is null ? null : "true"),
            (ImportParameters.SourceDeletes, sourceDeletes),
        ];
        return QueryString.Create(
            values.Where(one => one.Value is not null).Select(one => KeyValuePair.Create(one.Parameter.Name, one.Value)));

        static string? FormatSeconds(Instant? time) => time is { } one ? ChangePeriodParameters.FormatTime(one) : null;
    }
}

using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Diagnostics;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Imports a backup or an export into a running cluster.</summary>
internal static class ClusterImport
{
    /// <param name="needsClusterIdentity">True to refuse files from another cluster.</param>
    /// <param name="open">Validates the files, which can take long, so the period's end is fixed first.</param>
    public static async Task<int> RunAsync(
        AdminCommandContext call, ChangePeriod? period, bool needsClusterIdentity,
        Func<UndoPeriod?, Task<IImportSource>> open)
    {
        if (period is null && call.HasOption("deleted-keys-may-return"))
        {
            throw new SettingException(
                $"An import uses {RestoreMessages.OverrideOption} only with --changed-from. Without a period, it "
                + "always writes the keys that the cluster has no record of, so omit the option.");
        }

        using var progress = new ImportProgress(call);
        var needsServerState = period is not null || needsClusterIdentity || call.HasOption("dry-run");
        var server = needsServerState ? await QueryServerAsync(call) : null;
        var undo = period is null ? null : UndoPeriod.Create(period, ApiDtoMapper.FromSeconds(server!.Timestamp));
        var source = await open(undo);
        if (undo is not null)
        {
            await new UndoReport(call, source).PrintIntroductionAsync(
                undo, server!.ReapedUntil is { } time ? ApiDtoMapper.FromSeconds(time) : null);
        }

        if (needsClusterIdentity)
        {
            await ClusterIdentityCheck.RefuseOtherClusterAsync(call, source, server!);
        }
        else if (!call.HasOption("accept-other-cluster"))
        {
            await ClusterIdentityCheck.WarnAboutOtherClusterAsync(
                call, source, async () => server ?? await QueryServerAsync(call));
        }

        return await ImportAsync(call, source, undo, progress);
    }

    private static async Task<int> ImportAsync(
        AdminCommandContext call, IImportSource source, UndoPeriod? undo, ImportProgress progress)
    {
        var remainder = undo is null ? null : await UndoRemainder.QueryAsync(call, undo, source.Noun);
        var report = new ImportReport(call, source, isUndo: undo is not null, remainder);
        ImportSummary summary;
        try
        {
            summary = await new ImportSender(call, report, progress).SendAsync(source, CreateQuery(call, undo, remainder));
        }
        catch (Exception failure) when (progress.HasSentLines
            && failure is ServerUnreachableException or RequestRejectedException or RestoreRefusedException)
        {
            await report.PrintUnfinishedSummaryAsync(progress.Confirmed);
            await call.WarnAsync($"{failure.Message} The import is incomplete. {progress.DescribeEarlyEnd()}");
            return failure is ServerUnreachableException ? ExitCodes.ServerUnreachable : ExitCodes.Failure;
        }

        var refused = source.RefusedKeys.Count;
        await report.PrintSummaryAsync(summary with
        {
            Done = summary.Done && refused == 0,
            Lines = summary.Lines + refused,
            Failed = summary.Failed + refused,
        });
        return summary.Failed + refused == 0 ? ExitCodes.Success : ExitCodes.Failure;
    }

    // An empty dry run reports the server's time and cluster.
    private static async Task<ImportSummary> QueryServerAsync(AdminCommandContext call) =>
        (await ImportRequest.SendAsync(call.Client, QueryString.Create(ImportParameters.DryRun.Name, "true"), [])).Summary;

    private static QueryString CreateQuery(AdminCommandContext call, UndoPeriod? period, UndoRemainder? remainder)
    {
        (QueryParameter Parameter, string? Value)[] values =
        [
            (ImportParameters.Overwrite, call.HasOption("overwrite") ? null : "false"),
            (ImportParameters.DryRun, call.HasOption("dry-run") ? "true" : null),
            (ImportParameters.ChangedFrom, FormatSeconds(period?.From)),
            (ImportParameters.ChangedUntil, FormatSeconds(period?.Until)),
            (ImportParameters.DeletedKeysMayReturn, call.HasOption("deleted-keys-may-return") ? "true" : null),
            (ImportParameters.ListSkipped, remainder is null ? null : "true"),
        ];
        return QueryString.Create(
            values.Where(one => one.Value is not null).Select(one => KeyValuePair.Create(one.Parameter.Name, one.Value)));

        static string? FormatSeconds(Instant? time) => time is { } one ? ChangePeriodParameters.FormatTime(one) : null;
    }
}

using System.Net;
using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Diagnostics;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Imports a backup or an export into a running cluster.</summary>
internal static class ClusterImport
{
    private const string ImportPath = "/api/v1/import";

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

        var needsServerState = period is not null || needsClusterIdentity || call.HasOption("dry-run");
        var server = needsServerState ? await QueryServerAsync(call, period) : null;
        var undo = period is null ? null : UndoPeriod.Create(period, ApiDtoMapper.FromSeconds(server!.Timestamp));
        var source = await open(undo);
        if (undo is not null)
        {
            await new UndoReport(call, source).PrintIntroductionAsync(
                undo, server!.ReapedUntil is { } time ? ApiDtoMapper.FromSeconds(time) : null);
        }

        if (needsClusterIdentity)
        {
            await EnsureSameClusterAsync(call, source.Clusters, server!.Cluster);
        }

        var remainder = undo is null ? null : await UndoRemainder.QueryAsync(call, undo, source.Noun);
        var report = new ImportReport(call, source, isUndo: undo is not null, remainder);
        var (summary, sent) = await SendAsync(call, source, CreateQuery(call, undo, remainder), report, remainder);
        var refused = source.RefusedKeys.Count;
        await report.PrintSummaryAsync(summary with
        {
            Done = summary.Done && refused == 0,
            Lines = summary.Lines + refused,
            Failed = summary.Failed + refused,
        });
        return summary.Lines == sent && summary.Failed + refused == 0 ? ExitCodes.Success : ExitCodes.Failure;
    }

    // An empty dry run reports the server's time and cluster. An older server rejects its query parameter.
    private static async Task<ImportSummary> QueryServerAsync(AdminCommandContext call, ChangePeriod? period)
    {
        try
        {
            using var empty = new StringContent("", Encoding.UTF8, ImportExportEndpoints.NdjsonContentType);
            var query = QueryString.Create(ImportParameters.DryRun.Name, "true");
            return ReadSummary(call, (await PostAsync(call, query, empty))[^1]);
        }
        catch (RequestRejectedException rejection) when (rejection.Status == HttpStatusCode.BadRequest)
        {
            var (ability, alternative) = period is not null ? ("select keys by time", "")
                : call.HasOption("dry-run") ? ("make a dry run", "")
                : ("report which cluster it belongs to", ", or add --accept-other-cluster to skip that check");
            throw new RequestRejectedException(
                $"Nothing was imported, because {call.Client.Url} runs a release before 0.10.0, which cannot "
                + $"{ability}. Upgrade the cluster{alternative}.");
        }
    }

    private static Task EnsureSameClusterAsync(
        AdminCommandContext call, IReadOnlyList<string?> sources, string? target) =>
        sources.FirstOrDefault(cluster => cluster is not null && cluster != target) is { } other
            ? throw new RestoreRefusedException(
                $"The backup is from cluster {other}, but {call.Client.Url} belongs to "
                + $"{(target is null ? "a cluster without an identity" : $"cluster {target}")}. Nothing was imported. "
                + "Check --file and --url. To overwrite this cluster's values anyway, add --accept-other-cluster.")
            : call.WarnAsync(sources.All(cluster => cluster is null)
                ? "The backup does not state its cluster, so it cannot be checked against this one."
                : null);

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

    private static async Task<(ImportSummary Summary, long Sent)> SendAsync(
        AdminCommandContext call, IImportSource source, QueryString query, ImportReport report, UndoRemainder? remainder)
    {
        var prefix = call.GetOption("prefix") ?? "";
        using var lines = source.ReadLines(prefix).Select(line =>
        {
            remainder?.RecordSent(line.Key.Text);
            return line;
        }).GetEnumerator();
        if (!lines.MoveNext())
        {
            throw new RestoreRefusedException(prefix.Length == 0 || source.RefusedKeys.Count > 0
                ? $"The {source.Noun} has no live key that can be imported, so nothing was imported."
                : $"No key in the {source.Noun} starts with '{prefix}', so nothing was imported. "
                    + "The prefix is matched literally and does not support wildcards.");
        }

        // A response lists a limited number of keys, so a dry run or an undo takes several requests.
        var maxLines = call.HasOption("dry-run") || remainder is not null ? ImportTarget.MaxListedChanges : long.MaxValue;
        ImportSummary? total = null;
        for (var (lastNumber, sent) = (0L, 0L); ;)
        {
            using var body = new ImportRequestBody(lines, lastNumber, maxLines);
            var response = await UploadAsync(call, query, body);
            await report.PrintLinesAsync(response[..^1], lastNumber);
            var summary = ReadSummary(call, response[^1]);
            total = total is null ? summary : ImportSummarySum.Add(total, summary);
            (lastNumber, sent) = (body.LastNumber, sent + body.SentCount);
            if (!body.HasMoreLines || summary.Lines != body.SentCount)
            {
                return (total, body.HasMoreLines ? sent + 1 : sent);
            }
        }
    }

    private static async Task<string[]> UploadAsync(AdminCommandContext call, QueryString query, HttpContent body)
    {
        try
        {
            return await PostAsync(call, query, body);
        }
        catch (RequestRejectedException rejection)
            when (rejection.Status == HttpStatusCode.BadRequest && !call.HasOption("overwrite"))
        {
            // Invalid lines are reported in the body of a 200 response, so 400 means that the query was rejected.
            throw new RequestRejectedException(
                $"Nothing was imported, because {call.Client.Url} rejected the request. {rejection.Message} "
                + "An older version cannot keep existing keys. "
                + "Use --url to select a member that runs a newer version, or add --overwrite.");
        }
    }

    private static async Task<string[]> PostAsync(AdminCommandContext call, QueryString query, HttpContent body)
    {
        using var response = await call.Client.SendStreamingAsync(HttpMethod.Post, ImportPath + query.Value, body);
        return (await response.Content.ReadAsStringAsync()).TrimEnd('\n').Split('\n');
    }

    private static ImportSummary ReadSummary(AdminCommandContext call, string line) =>
        BackupFileReader.ReadField(line, "imported") is not null
            ? JsonSerializer.Deserialize(line, ApiJson.Default.ImportSummary)!
            : throw new RequestRejectedException(
                $"The response from {call.Client.Url} is not the summary of an import. Check that the URL points to "
                + "a DynamoKv server.");
}

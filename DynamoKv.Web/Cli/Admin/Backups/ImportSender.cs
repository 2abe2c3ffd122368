using System.Net;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Sends the lines of an import in consecutive requests.</summary>
internal sealed class ImportSender(AdminCommandContext call, ImportReport report, ImportProgress progress)
{
    // Leaves room for a request that is much slower than the one before it.
    private const int RequestsPerTimeout = 8;

    private static readonly TimeSpan MaxTargetDuration = TimeSpan.FromSeconds(1);

    public async Task<ImportSummary> SendAsync(IImportSource source, QueryString query)
    {
        var prefix = call.GetOption("prefix") ?? "";
        using var lines = source.ReadLines(prefix).GetEnumerator();
        var target = call.Client.Timeout / RequestsPerTimeout;
        var reader = new ImportBatchReader(lines, target < MaxTargetDuration ? target : MaxTargetDuration);
        var hasSentValues = false;
        for (var batch = reader.Read(); batch.Count > 0;)
        {
            hasSentValues |= batch.Exists(line => !line.IsDelete);
            var next = Task.Run(reader.Read);
            try
            {
                var startedAt = TimeProvider.System.GetTimestamp();
                await SendBatchAsync(query, batch);
                reader.RecordDuration(batch, TimeProvider.System.GetElapsedTime(startedAt));
            }
            finally
            {
                await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            batch = await next;
        }

        if (progress.Confirmed is { } sum
            && (hasSentValues || sum.Failed > 0 || sum.SourceDeletes is { Applied: > 0 } or { Kept: > 0 }))
        {
            return sum;
        }

        progress.HasSentLines = false; // At most the deletes of keys that the cluster lacks were sent.
        throw new RestoreRefusedException(prefix.Length == 0 || source.RefusedKeys.Count > 0
            ? $"The {source.Noun} has no live key that can be imported, so nothing was imported."
            : $"No live key in the {source.Noun} starts with '{prefix}', so nothing was imported. "
                + "The prefix is matched literally and does not support wildcards.");
    }

    private async Task SendBatchAsync(QueryString query, List<SourceLine> lines)
    {
        var isFirst = !progress.HasSentLines;
        progress.HasSentLines = true;
        try
        {
            var (summary, details) = await ImportRequest.SendAsync(call.Client, query, lines);
            progress.Add(summary with { MissingLines = false }); // Every request lacks the lines of the others.
            await report.PrintLinesAsync(details, lines);
            if (summary.Lines != lines.Count)
            {
                throw new RequestRejectedException("The server stopped the import because of the error above.");
            }
        }
        catch (ServerUnreachableException failure) when (isFirst && failure.WasNeverConnected)
        {
            progress.HasSentLines = false;
            throw;
        }
        catch (RequestRejectedException rejection) when (isFirst && rejection.Status < HttpStatusCode.InternalServerError)
        {
            // Invalid lines are reported in the body of a 200 response, so the request was rejected as a whole.
            progress.HasSentLines = false;
            throw;
        }
    }
}

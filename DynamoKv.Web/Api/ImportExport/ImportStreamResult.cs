using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Streams an import, writing lines concurrently with bounded memory use.</summary>
internal sealed class ImportStreamResult(ApiRequestContext call) : IResult
{
    /// <summary>The maximum number of errors listed in the response. Further errors are only counted.</summary>
    public const int MaxListedErrors = 1_000;

    private readonly ImportTarget _target = new(call);
    private readonly CurrentAccess _access = new(call.Http);
    private readonly List<ImportProblem> _errors = [];
    private readonly ExportLineCounter _exportLines = new();
    private long _lineCount;
    private long _pendingLineNumber; // The number of the first line whose outcome has not been counted.
    private long _importedCount;
    private long _expiredCount;
    private long _failedCount;
    private long _shortenedCount;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        await (call.TestConnection?.TakeBulkTurnAsync() ?? Task.CompletedTask);
        var mode = ImportParameters.SelectMode(call.Query, _target);
        var isPart = ImportPartHeader.IsSet(httpContext.Request);
        ImportExportEndpoints.RequireNdjsonBody(httpContext.Request);
        var body = new NdjsonLineReader(IdleTimeoutBodyStream.Open(httpContext, call.Time), ImportLine.MaxBytes);
        var window = new ImportWindow(RecordOutcomeAsync);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(httpContext.RequestAborted);
        try
        {
            await foreach (var line in body.ReadAsync(httpContext.RequestAborted))
            {
                _lineCount++;
                _access.Require(AccessScope.Write);
                await StartLineAsync(mode, window, body.LineNumber, line, stop.Token);
            }

            await window.DrainAsync();
        }
        catch (Exception problem) when (_lineCount > 0 && problem is (ApiException or BadHttpRequestException or DecoderFallbackException))
        {
            await window.DrainAsync(); // Complete and count the lines that preceded the error.
            var (status, error) = ApiErrorMiddleware.MapException(problem);
            RecordError(new ImportProblem(body.LineNumber, null, status, error));
        }
        catch (Exception problem) when (problem is NodeBusyException or NodeStoppedException or NodeUnresponsiveException or NodeDownException)
        {
            var (status, error) = ApiErrorMiddleware.MapException(problem);
            throw new ApiException(status,
                $"{error} The import stopped at line {_pendingLineNumber:N0} of this request ({_importedCount:N0} "
                + $"imported, {_failedCount:N0} failed). Up to {ImportWindow.MaxLines:N0} more lines may also have "
                + "been written. Run the import again.");
        }
        finally
        {
            // A line that still waits for capacity must not be written after the response.
            await stop.CancelAsync();
            await window.WaitForRemainingAsync();
        }

        await WriteResponseAsync(httpContext, mode, isPart);
    }

    private Task StartLineAsync(
        IImportMode mode, ImportWindow window, long number, ReadOnlyMemory<byte>? bytes, CancellationToken stop)
    {
        try
        {
            var text = bytes
                ?? throw new ApiException(StatusCodes.Status413PayloadTooLarge, ImportLineParser.TooLongMessage);
            var line = ImportLineParser.Parse(text, acceptsDeletes: mode is SourceDeleteImport);
            _exportLines.Add(line);
            return window.StartAsync(
                new InFlightImportLine(number, line.Key, text.Length), () => ImportAsync(mode, line, text.Length, stop));
        }
        catch (ApiException problem)
        {
            return window.StartAsync(new InFlightImportLine(number, Key: null, Bytes: 0), () => Task.FromException<ImportOutcome>(problem));
        }
    }

    private async Task<ImportOutcome> ImportAsync(IImportMode mode, ImportLine line, int bytes, CancellationToken stop)
    {
        if (_target.Clock.FindRefusal(line) is { } refusal)
        {
            throw ApiException.BadRequest(refusal);
        }

        var (limiter, weight) = (call.StreamNode?.Limiter, WorkWeights.FromBytes(bytes));
        await (limiter?.AcquireForStreamAsync(weight, stop) ?? Task.CompletedTask);
        try
        {
            _access.Require(AccessScope.Write); // The token may have been revoked while the line waited.
            var outcome = await mode.ImportLineAsync(line);
            var isShortened = outcome == ImportOutcome.Imported && line.Versions.Any(one => one.IsShortenedAt(_target.Now));
            Interlocked.Add(ref _shortenedCount, isShortened ? 1 : 0);
            return outcome;
        }
        finally
        {
            limiter?.Release(WorkLane.Stream, weight);
        }
    }

    private async Task RecordOutcomeAsync(InFlightImportLine line, Task<ImportOutcome> completion)
    {
        try
        {
            _pendingLineNumber = line.Number;
            var outcome = await completion;
            _importedCount += outcome == ImportOutcome.Imported ? 1 : 0;
            _expiredCount += outcome == ImportOutcome.Expired ? 1 : 0;
        }
        catch (ApiException problem)
        {
            RecordError(new ImportProblem(line.Number, line.Key?.Text, problem.Status, problem.Message));
        }
    }

    private void RecordError(ImportProblem problem)
    {
        _failedCount++;
        if (_errors.Count < MaxListedErrors)
        {
            _errors.Add(problem);
        }
    }

    private async Task WriteResponseAsync(HttpContext http, IImportMode mode, bool isPart)
    {
        var cluster = _target.IsDryRun ? await ServingCluster.QueryIdentityAsync(http, call.Session) : null;
        var reapedUntil = _target.IsDryRun ? await _target.GetReapedUntilAsync() : null;
        http.Response.ContentType = ImportExportEndpoints.NdjsonContentType;
        http.Response.Headers.CacheControl = "no-store";
        using var lines = new NdjsonWriter(http.Response.BodyWriter);
        _errors.ForEach(problem => lines.Write(problem, ApiJson.Default.ImportProblem));
        foreach (var change in _target.Changes)
        {
            lines.Write(change, ApiJson.Default.ImportChange);
        }

        foreach (var skip in _target.Skips)
        {
            lines.Write(skip, ApiJson.Default.ImportSkip);
        }

        var isDone = _failedCount == 0 && (isPart || !_exportLines.HasGap);
        var summary = new ImportSummary(
            isDone, _lineCount, _importedCount, _expiredCount, _failedCount, _failedCount - _errors.Count,
            call.UnixTimeNow)
        {
            DryRun = _target.IsDryRun ? true : null,
            ChangesLeftOut = _target.IsDryRun ? _target.ChangesLeftOut : null,
            Shortened = _shortenedCount,
            MissingLines = _exportLines.HasGap,
            SourceDeletes = _target.IsDryRun && _lineCount == 0 ? new(0, 0) : null, // Commands of 0.13.0 check for it.
            Cluster = cluster,
            HasKeys = _target.IsDryRun && _lineCount == 0 && call.Session.Mode == SessionMode.Live
                ? await _target.HasKeysAsync()
                : null,
            ReapedUntil = ApiDtoMapper.ToSecondsOrNull(reapedUntil),
        };
        lines.Write(mode.AddCounts(summary), ApiJson.Default.ImportSummary);
        await lines.FlushAsync(http.RequestAborted);
    }
}

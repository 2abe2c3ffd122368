using System.IO.Pipelines;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Live.Overload;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Streams a batch: writes responses in request order while still reading later lines. At most
/// <see cref="MaxOperations"/> lines and <see cref="MaxBytes"/> bytes are in flight, so a batch can have any length.
/// If the request has a Content-Length, <see cref="ResponseHoldStream"/> delays the first response line.
/// </summary>
internal sealed class BatchStreamResult(ApiRequestContext call, BatchAuthorizer authorizer) : IResult
{
    /// <summary>The maximum number of operations in flight per batch.</summary>
    public const int MaxOperations = 1_024;

    /// <summary>
    /// The limit on request and response bytes in flight, which bounds the delay for other clients. A single operation
    /// may exceed this limit.
    /// </summary>
    public const long MaxBytes = 4 * 1024 * 1024;

    /// <summary>
    /// How long a response flush may block before the server spools the request body. A blocked flush suggests that the
    /// client reads only after it has sent everything.
    /// </summary>
    private static readonly TimeSpan SpoolDelay = TimeSpan.FromMilliseconds(250);

    private readonly BatchWindow _window = new(MaxOperations, MaxBytes);
    private readonly ReadSizeEstimator _sizeEstimator = new();
    private readonly BatchExecutor _executor =
        new(call.StreamClient, MaxOperations, call.StreamNode?.Limiter, authorizer, call.StreamNode?.Host);
    private readonly BatchLineReader _reader = new(BatchRequestOptions.Parse(call), authorizer);
    private volatile bool _isFlushing;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        ImportExportEndpoints.RequireNdjsonBody(httpContext.Request);
        var services = httpContext.RequestServices;
        await using var hold = new ResponseHoldStream(IdleTimeoutBodyStream.Open(httpContext, call.Time), call.Time);
        if (httpContext.Request.ContentLength is null)
        {
            hold.Release(); // A proxy that buffers requests always declares their length.
        }

        await using var body = new SpooledBodyStream(
            hold, services.GetRequiredService<SpoolSpace>(), services.GetRequiredService<ILogger<BatchStreamResult>>());
        httpContext.Response.ContentType = ImportExportEndpoints.NdjsonContentType;
        httpContext.Response.Headers.CacheControl = "no-store";
        httpContext.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(httpContext.RequestAborted);
        var reading = ReadRequestsAsync(body, hold, stop.Token);
        try
        {
            await Task.WhenAny(hold.Released, reading);
            await WriteResponsesAsync(httpContext.Response.BodyWriter, stop.Token);
        }
        finally
        {
            _executor.Stop();
            await stop.CancelAsync(); // Stop reading requests as soon as the response writer stops for any reason.
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Reads lines and starts their operations. A read error becomes the last response line.</summary>
    private async Task ReadRequestsAsync(SpooledBodyStream body, ResponseHoldStream hold, CancellationToken stop)
    {
        var hasStarted = false;
        try
        {
            var lines = new NdjsonLineReader(body, RequestBody.MaxBodyBytes);
            while (await lines.FillBufferAsync(stop))
            {
                authorizer.RequireAnyOperation();
                var chunk = CreateChunk();
                while (lines.TryTake(out var line))
                {
                    if (chunk.IsFull)
                    {
                        await StartChunkAsync(chunk, body, hold, stop);
                        chunk = CreateChunk();
                    }

                    chunk.Add(_reader.Read(line));
                    hasStarted = true;
                }

                await StartChunkAsync(chunk, body, hold, stop);
            }

            _window.Complete(null);
        }
        catch (Exception problem) when (hasStarted && !stop.IsCancellationRequested && ApiErrorMiddleware.IsExpected(problem))
        {
            var (status, error) = ApiErrorMiddleware.MapException(problem);
            var chunk = CreateChunk();
            chunk.Add(new PendingBatchOperation(0, BatchResponseFactory.CreateError(null, null, status, error)));
            await StartChunkAsync(chunk, body, hold, stop);
            _window.Complete(null);
        }
        catch (Exception problem)
        {
            _window.Complete(problem);
        }
    }

    private BatchChunk CreateChunk() => new(_sizeEstimator, call.StreamNode?.Limiter);

    private async ValueTask StartChunkAsync(
        BatchChunk chunk, SpooledBodyStream body, ResponseHoldStream hold, CancellationToken stop)
    {
        if (chunk.Operations.Count == 0)
        {
            return;
        }

        // A chunk of a test cluster completes before its response starts, so real time does not decide what is sent.
        var connection = call.TestConnection;
        await (connection is null ? Task.CompletedTask : _executor.RunInOrderAsync(chunk, connection.BeginBatchLine));
        var addToWindow = _window.AddAsync(chunk, stop).AsTask();
        if (!addToWindow.IsCompleted && !hold.Released.IsCompleted)
        {
            // The window cannot drain while the response is held. If the rest of the body cannot be spooled, the
            // response starts anyway, which works for every client that reads while it sends.
            await body.SpoolAsync(hold.Released, stop);
            hold.Release();
        }

        while (!addToWindow.IsCompleted)
        {
            await addToWindow.WaitAsync(SpoolDelay, call.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.ThrowIfCancellationRequested();
            if (_isFlushing)
            {
                await body.SpoolAsync(addToWindow, stop);
            }
        }

        await addToWindow;
        if (connection is null)
        {
            await _executor.StartAsync(chunk, stop);
        }
    }

    private async Task WriteResponsesAsync(PipeWriter output, CancellationToken stop)
    {
        using var writer = new BatchResponseWriter(output, _sizeEstimator);
        while (await _window.WaitAsync(stop))
        {
            while (_window.OldestChunk is { } chunk)
            {
                foreach (var step in chunk.Operations)
                {
                    if (!step.IsCompleted || writer.NeedsFlush)
                    {
                        await FlushAsync(writer, stop);
                        await step.WaitAsync(stop);
                    }

                    writer.Write(step);
                }

                _window.RemoveOldest();
            }

            // Flush when no operation is in flight, because the client may wait for responses before it sends more.
            await FlushAsync(writer, stop);
        }
    }

    private async ValueTask FlushAsync(BatchResponseWriter writer, CancellationToken stop)
    {
        _isFlushing = true;
        await writer.FlushAsync(stop);
        _isFlushing = false;
    }
}

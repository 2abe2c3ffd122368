using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api;

/// <summary>
/// Reads lines as they come and writes an answer for each, in the same order, while later lines are still read. At most
/// <see cref="MaxOperations"/> lines, of <see cref="MaxBytes"/> together, are under way: a batch may be of any length.
/// </summary>
internal sealed class BatchStream(ApiCall call) : IResult
{
    /// <summary>The most operations of one batch that are under way.</summary>
    public const int MaxOperations = 1_024;

    /// <summary>
    /// The most bytes of lines, and of the values that they read, that are under way; one line alone may have more.
    /// Other clients wait behind them.
    /// </summary>
    public const long MaxBytes = 4 * 1024 * 1024;

    private readonly BatchWindow _window = new(MaxOperations, MaxBytes);
    private readonly ExpectedValue _expected = new();
    private readonly BatchOperations _operations = new(call.Client, MaxOperations, BatchAdmission.Of(call));
    private readonly BatchLineReader _reader = new(RequiredScope.ScopesOf(call.Http), missing => RequiredScope.NoteRefusal(call.Http, missing));

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        ExportRoutes.RequireLines(httpContext.Request);
        var lines = PatientBody.Of(httpContext, call.Time);
        httpContext.Response.ContentType = ExportRoutes.ContentType;
        httpContext.Response.Headers.CacheControl = "no-store";
        httpContext.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(httpContext.RequestAborted);
        var reading = ReadAsync(lines, stop.Token);
        try
        {
            await WriteAsync(httpContext.Response.BodyWriter, stop.Token);
        }
        finally
        {
            _operations.End();
            await stop.CancelAsync(); // whatever ended the writing, nobody waits for more lines
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Begins the lines; an end before its time is the last answer, after those of the lines that were begun.
    /// </summary>
    private async Task ReadAsync(Stream body, CancellationToken stop)
    {
        var hasBegun = false;
        try
        {
            var lines = new NdjsonLines(body, RequestBody.MaxBodyBytes);
            while (await lines.FillAsync(stop))
            {
                var part = new BatchPart(_expected);
                while (lines.TryTake(out var line))
                {
                    if (part.IsFull)
                    {
                        await BeginAsync(part, stop);
                        part = new BatchPart(_expected);
                    }

                    part.Add(_reader.Read(line));
                    hasBegun = true;
                }

                await BeginAsync(part, stop);
            }

            _window.Complete(null);
        }
        catch (Exception problem) when (hasBegun && !stop.IsCancellationRequested && ApiErrors.IsKnown(problem))
        {
            var (status, error) = ApiErrors.Judge(problem);
            var part = new BatchPart(_expected);
            part.Add(new BatchStep(0, BatchAnswers.Failed(null, null, status, error)));
            await BeginAsync(part, stop);
            _window.Complete(null);
        }
        catch (Exception problem)
        {
            _window.Complete(problem);
        }
    }

    private async ValueTask BeginAsync(BatchPart part, CancellationToken stop)
    {
        if (part.Steps.Count > 0)
        {
            await _window.AddAsync(part, stop);
            await _operations.BeginAsync(part, stop);
        }
    }

    private async Task WriteAsync(PipeWriter output, CancellationToken stop)
    {
        using var answers = new BatchWriter(output, _expected);
        var unread = new UnreadAnswers(call.Time, call.Http.RequestServices.GetRequiredService<ILogger<BatchStream>>());
        while (await _window.WaitAsync(stop))
        {
            while (_window.First is { } part)
            {
                foreach (var step in part.Steps)
                {
                    if (!step.IsOver || answers.IsFull)
                    {
                        await unread.WatchAsync(answers.FlushAsync(stop));
                        await step.WaitAsync(stop);
                    }

                    answers.Write(step);
                }

                _window.Leave();
            }

            await unread.WatchAsync(answers.FlushAsync(stop)); // no line is under way: whoever waits for the answer before it sends more shall have it
        }
    }
}

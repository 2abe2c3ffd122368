namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>Base class for middleware that converts exceptions to API-specific error responses.</summary>
internal abstract partial class ErrorMiddlewareBase(ILogger log)
{
    /// <summary>Converts the handler's exception to an error response if the response has not started.</summary>
    protected async Task RunWithErrorHandlingAsync(HttpContext context, RequestDelegate handler)
    {
        try
        {
            await handler(context);
        }
        catch (OperationCanceledException canceled)
            when (canceled is ConnectionClosedException || context.RequestAborted.IsCancellationRequested)
        {
            if (!context.Response.HasStarted)
            {
                context.Response.StatusCode = StatusCodes.Status499ClientClosedRequest;
            }
        }
        catch (Exception exception) when (!context.Response.HasStarted)
        {
            await HandleExceptionAsync(context, exception);
        }
    }

    protected abstract (int Status, string Words) GetStatusAndMessage(Exception exception);

    protected abstract Task WriteErrorAsync(HttpContext context, int status, string message);

    protected virtual Task WriteExceptionAsync(HttpContext context, Exception exception, int status, string message) =>
        WriteErrorAsync(context, status, message);

    private Task HandleExceptionAsync(HttpContext context, Exception exception)
    {
        var (status, message) = GetStatusAndMessage(exception);
        if (status == StatusCodes.Status500InternalServerError)
        {
            Failed(log, context.Request.Method, exception);
        }

        if (status == StatusCodes.Status503ServiceUnavailable && GetRetryDelay(exception) is { } delay)
        {
            context.Response.Headers.RetryAfter = Math.Ceiling(delay.TotalSeconds).ToString("F0", CultureInfo.InvariantCulture);
        }

        return WriteExceptionAsync(context, exception, status, message);
    }

    /// <summary>Returns the Retry-After delay, or null if a retry cannot succeed without user action.</summary>
    private static TimeSpan? GetRetryDelay(Exception exception) => exception switch
    {
        RunRestoringException returning => returning.RetryAfter,
        RunPausedException or RunStoppedException { IsRetryable: false } => null,
        _ => TimeSpan.FromSeconds(1),
    };

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} request failed")]
    private static partial void Failed(ILogger log, string method, Exception problem);
}

// HTTP results that return a run's data as downloadable files.
using System.Buffers;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Sessions.Export;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.Runs;

/// <summary>Streams a range of a run's event log in the canonical NDJSON format.</summary>
/// <param name="from">The number of the first event.</param>
/// <param name="to">The number of the last event.</param>
/// <param name="fileName">The download file name, or null to return the log inline.</param>
internal sealed class RunLogStreamResult(RunExportSource source, long from, long to, string? fileName = null) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        DownloadHeaders.Set(httpContext.Response, ImportExportEndpoints.NdjsonContentType, fileName);
        using var lines = new NdjsonWriter(httpContext.Response.BodyWriter);
        foreach (var entry in source.ReadEvents(from).TakeWhile(entry => entry.Number <= to))
        {
            LogLine.Write(lines.Buffer, entry);
            lines.Buffer.Write("\n"u8);
            if (lines.NeedsFlush)
            {
                await lines.FlushAsync(httpContext.RequestAborted);
            }
        }

        await lines.FlushAsync(httpContext.RequestAborted);
    }
}

/// <summary>Streams a run's event log in the ShiViz format.</summary>
internal sealed class ShivizStreamResult(RunExportSource source) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        DownloadHeaders.Set(httpContext.Response, "text/plain; charset=utf-8", $"{source.FileName}.shiviz.txt");
        if (httpContext.Features.Get<IHttpBodyControlFeature>() is { } control)
        {
            control.AllowSynchronousIO = true; // The ShiViz writer is synchronous and does not buffer.
        }

        await using var text = new StreamWriter(httpContext.Response.Body, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { NewLine = "\n" };
        ShivizLog.Write(source.ReadEvents(1), text);
    }
}

/// <summary>Returns text as a file download.</summary>
internal sealed class TextDownloadResult(string fileName, string contentType, string text) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        DownloadHeaders.Set(httpContext.Response, $"{contentType}; charset=utf-8", fileName);
        return httpContext.Response.WriteAsync(text, httpContext.RequestAborted);
    }
}

/// <summary>Sets the response headers that make browsers download a file instead of rendering it.</summary>
internal static class DownloadHeaders
{
    public static void Set(HttpResponse response, string contentType, string? fileName)
    {
        response.ContentType = contentType;
        response.Headers.CacheControl = "no-store";
        if (fileName is not null)
        {
            response.Headers.ContentDisposition = $"attachment; filename=\"{fileName}\"";
        }
    }
}

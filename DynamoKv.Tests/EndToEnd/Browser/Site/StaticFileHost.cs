using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>A web host that serves a folder as plain files and returns 404 for every other path.</summary>
internal sealed class StaticFileHost : IAsyncDisposable
{
    /// <summary>The site is served from a subpath, because course websites rarely host it at their root.</summary>
    private const string BasePath = "/course/dynamo";

    private static readonly FileExtensionContentTypeProvider ContentTypes = new();

    private readonly ConcurrentDictionary<string, string> _uploads = new();
    private readonly WebApplication _app;

    public StaticFileHost(string folder)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.Urls.Add("http://127.0.0.1:0");
        _app.Use(HandleAsync);
        var files = new PhysicalFileProvider(folder);
        _app.UseDefaultFiles(new DefaultFilesOptions { FileProvider = files, RequestPath = BasePath });
        _app.UseStaticFiles(new StaticFileOptions
        {
            FileProvider = files,
            RequestPath = BasePath,
            ServeUnknownFileTypes = true,
        });
        _app.Run(Results.Text("Not found", statusCode: StatusCodes.Status404NotFound).ExecuteAsync);
    }

    /// <summary>The site's base URL, without a trailing slash.</summary>
    public string Address => _app.Urls.First() + BasePath;

    /// <summary>The Cache-Control header of every response, or null to send none.</summary>
    public string? CacheControl { get; set; }

    /// <summary>Whether the host drops every request, as if the network were down.</summary>
    public bool IsUnreachable { get; set; }

    /// <summary>Whether the host loses the query when it redirects to a folder, as Amazon S3 does.</summary>
    public bool DropsQueries { get; init; }

    public Task StartAsync() => _app.StartAsync();

    /// <summary>Adds or replaces a file without changing the folder, which other tests share.</summary>
    public void Upload(string path, string text) => _uploads[$"{BasePath}/{path}"] = text;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private Task HandleAsync(HttpContext context, RequestDelegate next)
    {
        if (IsUnreachable)
        {
            context.Abort();
            return Task.CompletedTask;
        }

        if (DropsQueries)
        {
            context.Request.QueryString = QueryString.Empty;
        }

        var path = context.Request.Path.Value!;
        context.Response.Headers.CacheControl = CacheControl;
        if (!_uploads.TryGetValue(path, out var text))
        {
            return next(context);
        }

        context.Response.ContentType = ContentTypes.TryGetContentType(path, out var type) ? type : "text/html";
        return context.Response.WriteAsync(text, context.RequestAborted);
    }
}

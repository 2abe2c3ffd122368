using System.Security.Cryptography;
using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Hosting;

/// <summary>Serves the manual. Like the other pages, it requires a sign-in if the server has access tokens.</summary>
internal static class ManualEndpoints
{
    public const string Route = "/" + ManualAddress.Folder + "{**path}";

    private const string HtmlType = "text/html; charset=utf-8";

    public static void MapManual(this IEndpointRouteBuilder routes) =>
        routes.MapGet(Route, context => Serve(context).ExecuteAsync(context)).ExcludeFromDescription();

    private static IResult Serve(HttpContext context)
    {
        var folder = context.Request.ToPublicPath("/" + ManualAddress.Folder);
        if (context.GetRouteValue("path") is not string { Length: > 0 } path)
        {
            return Results.LocalRedirect(folder + ManualPaths.Index);
        }

        // An upgrade changes the files but not their addresses, so browsers must revalidate their copies.
        context.Response.Headers.CacheControl = "private, no-cache";
        var manual = ManualSite.BuiltIn;
        return manual.Files.TryGetValue(path, out var contents)
            ? Results.Bytes(contents, GetContentType(path), entityTag: CreateEntityTag(contents))
            : Results.Text(manual.RenderNotFound(folder), HtmlType, statusCode: StatusCodes.Status404NotFound);
    }

    private static EntityTagHeaderValue CreateEntityTag(byte[] contents) =>
        new($"\"{Convert.ToHexStringLower(SHA256.HashData(contents))}\"");

    // Browsers show an example as text, instead of downloading it, only if its type is plain text.
    private static string GetContentType(string path) => Path.GetExtension(path) switch
    {
        ".html" => HtmlType,
        ".css" => "text/css; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".json" => "application/json",
        ".png" => "image/png",
        ".svg" => "image/svg+xml",
        _ => "text/plain; charset=utf-8",
    };
}

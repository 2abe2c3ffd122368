using System.Collections.Frozen;
using System.Reflection;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The paths of the server's own routes and pages, which therefore cannot be a base path.</summary>
internal static class ReservedPaths
{
    private static readonly Lazy<FrozenSet<string>> PageRoots = new(() => typeof(MainLayout).Assembly.GetExportedTypes()
        .SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
        .Select(route => GetFirstSegment(route.Template))
        .ToFrozenSet(StringComparer.OrdinalIgnoreCase));

    public static bool Contains(string path) => ApiErrorMiddleware.IsApiOrRiakPath(path)
        || (GetFirstSegment(path) is { Length: > 0 } root && PageRoots.Value.Contains(root));

    private static string GetFirstSegment(string path) => path.TrimStart('/').Split('/')[0];
}

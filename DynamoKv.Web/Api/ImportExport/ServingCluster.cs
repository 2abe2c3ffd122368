using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Identifies the cluster that serves an export or an import.</summary>
internal static class ServingCluster
{
    /// <summary>Returns the identity as backups state it, or null for a simulation or a cluster without one.</summary>
    public static async Task<string?> QueryIdentityAsync(HttpContext http, IReadOnlyCluster session) =>
        session.Mode == SessionMode.Live && http.RequestServices.GetService<INodeHost>() is { } host
            ? await host.LookAsync(node => BackupOrigin.FromNode(node).Cluster, http.RequestAborted)
            : null;
}

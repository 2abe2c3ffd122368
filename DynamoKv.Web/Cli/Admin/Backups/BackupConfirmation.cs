using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The request that tells a node that its backup was saved, so that the node resets its backup age.</summary>
internal sealed record BackupConfirmation(string Url, string Node)
{
    /// <summary>Returns null if the backup is partial, so that none is expected.</summary>
    public static BackupConfirmation? From(AdminClient client, HttpResponseMessage response) =>
        response.Headers.TryGetValues(BackupConfirmationHeader.NodeName, out var nodes)
            ? new(client.Url, nodes.First())
            : null;

    /// <summary>Sends the confirmation. A failure is only a warning, because the backup is saved.</summary>
    public async Task SendAsync(AdminCommandContext call)
    {
        try
        {
            using var client = call.Client.WithUrl(Url);
            await client.PostToAnyReleaseAsync($"/api/v1/backup/confirm?node={Uri.EscapeDataString(Node)}", null);
        }
        catch (Exception error) when (error is RequestRejectedException or ServerUnreachableException)
        {
            await call.WarnAsync(
                $"The backup was saved, but {Node} did not record it, so its backup age keeps growing. "
                + error.Message);
        }
    }
}

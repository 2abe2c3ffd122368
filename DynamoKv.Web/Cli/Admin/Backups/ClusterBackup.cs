using System.Net;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Backs up every member of a cluster into one folder and writes a manifest.</summary>
internal static class ClusterBackup
{
    /// <summary>
    /// Backs up the members one at a time. If the files may lack every copy of a write, the command keeps them, but
    /// fails unless --partial is given.
    /// </summary>
    public static async Task<int> WriteAsync(AdminCommandContext call, string folder)
    {
        if (BackupManifest.IsFinishedBackup(folder))
        {
            throw new SettingException($"The folder {folder} already contains a backup. Specify a different folder.");
        }

        WritableFolder.Prepare(folder, "--out");
        // Every server version has this endpoint.
        var quorum = (await call.Client.GetAsync("/api/v1/status")).GetProperty("replication");
        var (parts, files, missing, incomplete, hintTargets, confirmations) = await SaveMembersAsync(call, folder);
        if (parts.Count == 0)
        {
            throw new RequestRejectedException(
                "The backup failed because no member could be backed up. Fix the errors above, and try again.");
        }

        var manifest = new BackupManifest(
            BackupManifest.FormatVersion, DateTimeOffset.UtcNow, quorum.GetProperty("replication_factor").GetInt32(),
            quorum.GetProperty("read_quorum").GetInt32(), quorum.GetProperty("write_quorum").GetInt32(),
            parts, missing);
        var coverage = new BackupCoverage(manifest, files, incomplete, hintTargets);
        manifest = call.HasOption("partial")
            ? manifest with { Partial = coverage.MayLackWrites }
            : manifest with { Failed = coverage.MayLackWrites };
        manifest.Write(folder);
        if (manifest.Failed)
        {
            var condition = coverage.SpansRings
                ? "every member has finished the change"
                : "those members are running, are rebuilt and have received their hints";
            throw new RequestRejectedException(
                $"{coverage.Describe()} The saved files were kept in {folder}. Run the command again when {condition} "
                + "(see 'admin status'), or add --partial to accept an incomplete backup.");
        }

        await BackupCommands.ConfirmAsync(call, confirmations);
        await call.WarnAsync(coverage.Describe());
        return await PrintSummaryAsync(call, "written", [.. parts.Select(part => part.Rows)], folder);
    }

    public static async Task<int> PrintSummaryAsync(AdminCommandContext call, string outcome, long[] rowsByFile, string path)
    {
        var (rows, files) = (rowsByFile.Sum(), rowsByFile.Length);
        // The outcome doubles as a JSON field name, so text output maps it to a verb.
        var verb = outcome == "readable" ? "read" : outcome;
        await call.Output.WriteLineAsync(call.IsJsonOutput
            ? string.Create(CultureInfo.InvariantCulture, $"{{\"{outcome}\":{rows},\"files\":{files}}}")
            : string.Create(CultureInfo.InvariantCulture,
                $"{RowCountFormatter.FormatWithVerb(rows)} {verb} ({files} {(files == 1 ? "file" : "files")}): {path}"));
        return ExitCodes.Success;
    }

    private static async Task<SavedMembers> SaveMembersAsync(AdminCommandContext call, string folder)
    {
        var members = await ListMembersAsync(call.Client);

        // Hints are listed first, because a hint that is delivered later may reach a member that is already saved.
        var hints = await PendingHintQuery.FindTargetsAsync(call, members);
        var hintTargets = hints.SelectMany(targets => targets ?? []).Distinct().Order(StringComparer.Ordinal);
        var saved = new SavedMembers([], [], [], [], [.. hintTargets], []);
        foreach (var (index, (node, url)) in members.Index())
        {
            var file = Path.Combine(folder, $"{node}.backup");
            try
            {
                using var client = call.Client.WithUrl(url);
                var contents = await DownloadAsync(call, client, new NodeId(node), file, saved.Confirmations);
                var rows = contents.Rows;
                await call.ErrorOutput.WriteLineAsync($"{node}: {RowCountFormatter.FormatWithVerb(rows)} written");
                var sha256 = BackupManifestEntry.ComputeSha256(file);
                saved.Parts.Add(new BackupManifestEntry(node, client.Url, Path.GetFileName(file), rows, sha256));
                saved.Files.Add(contents);
                if (contents.MayLackWrites || hints[index] is null)
                {
                    saved.Incomplete.Add(node);
                }
            }
            catch (Exception error) when (error is ServerUnreachableException
                or RequestRejectedException { Status: HttpStatusCode.ServiceUnavailable })
            {
                await call.ErrorOutput.WriteLineAsync($"Skipped {node}: {error.Message}");
                saved.Missing.Add(node);
            }
        }

        return saved;
    }

    private static async Task<(string Node, string Url)[]> ListMembersAsync(AdminClient client)
    {
        var membership = await client.GetAsync("/gossip/members");
        var self = membership.GetProperty("current_node").GetString();

        // Use the user's URL for the node that the user specified, because that node's advertised address may be
        // reachable only from other nodes.
        return
        [
            .. from member in membership.GetProperty("cluster_members").EnumerateObject()
               where member.Value.GetProperty("phase").GetString() is not "removed"
               let node = member.Value.GetProperty("node_id").GetString()!
               select (node, node == self ? client.Url : member.Value.GetProperty("address").GetString()!),
        ];
    }

    // A complete backup is requested first even with --partial, because only that resets the member's backup age.
    private static async Task<BackupContents> DownloadAsync(
        AdminCommandContext call, AdminClient client, NodeId node, string file, List<BackupConfirmation> confirmations)
    {
        using var output = BackupOutput.OpenMemberFile(call, file);
        try
        {
            return await BackupCommands.DownloadNodeBackupAsync(
                call, client, output, confirmations, isPartial: false, node);
        }
        catch (RequestRejectedException error)
            when (error.Status == HttpStatusCode.ServiceUnavailable && call.HasOption("partial"))
        {
            return await BackupCommands.DownloadNodeBackupAsync(
                call, client, output, confirmations, isPartial: true, node);
        }
    }

    private sealed record SavedMembers(
        List<BackupManifestEntry> Parts, List<BackupContents> Files, List<string> Missing, List<string> Incomplete,
        List<string> HintTargets, List<BackupConfirmation> Confirmations);
}

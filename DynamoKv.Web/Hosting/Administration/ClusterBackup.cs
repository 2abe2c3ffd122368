using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>
/// Backups of all members in one folder, with a manifest that is written last: without it the folder is none.
/// </summary>
internal static class ClusterBackup
{
    /// <summary>The manifest's name in the folder.</summary>
    public const string ManifestName = "manifest.json";

    private const int Format = 1;
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, WriteIndented = true };

    /// <summary>Backs every member up, one after the other. Fewer than N may be silent: the others have all their keys.</summary>
    public static async Task<int> WriteAsync(AdminCall call, string folder)
    {
        if (File.Exists(Path.Combine(folder, ManifestName)))
        {
            throw new SettingException($"{folder} holds a backup already: name another folder.");
        }

        WritableFolder.Prepare(folder, "--out");
        var quorum = (await call.Client.GetAsync("/api/v1/status")).GetProperty("replication"); // every version has this route
        var copies = quorum.GetProperty("replication_factor").GetInt32();
        var known = await call.Client.GetAsync("/gossip/members");
        var members = known.GetProperty("cluster_members").EnumerateObject().Select(member => member.Value).ToList();
        var (parts, missing) = (new List<ManifestPart>(), new List<string>());
        foreach (var member in members.Where(member => member.GetProperty("phase").GetString() is not "removed"))
        {
            var (node, address) = (member.GetProperty("node_id").GetString()!, member.GetProperty("address").GetString()!);
            try
            {
                // The one that is asked is reached as it was: the others' way to it may be another one.
                using var client = call.Client.At(node == known.GetProperty("current_node").GetString() ? call.Client.Url : address);
                parts.Add(await WriteAsync(call, client, node, folder));
            }
            catch (ServerUnreachableException silent)
            {
                await call.Errors.WriteLineAsync($"{node} is left out: {silent.Message}");
                missing.Add(node);
            }
        }

        if (missing.Count >= Math.Min(copies, members.Count))
        {
            throw new ServerRefusedException($"{string.Join(", ", missing)} did not answer, and keys have {copies} copies: some may be missing, so this is no backup.");
        }

        var manifest = new Manifest(Format, DateTimeOffset.UtcNow, copies, quorum.GetProperty("read_quorum").GetInt32(), quorum.GetProperty("write_quorum").GetInt32(), parts, missing);
        AtomicFile.Write(Path.Combine(folder, ManifestName), JsonSerializer.Serialize(manifest, Json) + "\n");
        return await SayAsync(call, "written", parts, folder);
    }

    /// <summary>Reads a backup to its end, or all that a folder's manifest names, and changes nothing.</summary>
    public static async Task<int> CheckAsync(AdminCall call, string path)
    {
        if (!Directory.Exists(path))
        {
            var rows = NodeBackup.Verify(File.ReadLines(path).Where(line => !string.IsNullOrWhiteSpace(line)));
            return await SayAsync(call, "whole", [new ManifestPart("", "", path, rows, "")], path);
        }

        var file = Path.Combine(path, ManifestName);
        if (!File.Exists(file))
        {
            throw new ServerRefusedException($"{path} has no {ManifestName}: the backup was not finished. Its files can be checked one by one.");
        }

        var manifest = Read(file);
        foreach (var part in manifest.Members)
        {
            var backup = Path.Combine(path, Path.GetFileName(part.File));
            if (Sum(backup) != part.Sha256)
            {
                throw new ServerRefusedException($"{backup} is not the file that the manifest names: its SHA-256 is another one.");
            }

            NodeBackup.Verify(File.ReadLines(backup));
        }

        if (manifest.Missing is { Count: > 0 } missing)
        {
            await call.Errors.WriteLineAsync($"{string.Join(", ", missing)} did not answer when it was made: the others have copies of all keys.");
        }

        return await SayAsync(call, "whole", manifest.Members, path);
    }

    private static async Task<ManifestPart> WriteAsync(AdminCall call, AdminClient client, string node, string folder)
    {
        var file = $"{node}.backup";
        var rows = await BackupFiles.WriteAsync(client, Path.Combine(folder, file));
        await call.Errors.WriteLineAsync($"{node}: {RowCounts.Were(rows)} written");
        return new ManifestPart(node, client.Url, file, rows, Sum(Path.Combine(folder, file)));
    }

    private static Manifest Read(string file)
    {
        try
        {
            return JsonSerializer.Deserialize<Manifest>(File.ReadAllText(file), Json) is { DynamokvBackupSet: Format, Members: not null } manifest
                ? manifest
                : throw new ServerRefusedException($"{file} is no manifest of a backup that this version knows.");
        }
        catch (JsonException broken)
        {
            throw new ServerRefusedException($"{file} can't be read: {broken.Message}");
        }
    }

    private static string Sum(string file)
    {
        using var stream = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }

    private static async Task<int> SayAsync(AdminCall call, string done, IReadOnlyCollection<ManifestPart> parts, string where)
    {
        var rows = parts.Sum(part => part.Rows);
        await call.Output.WriteLineAsync(call.IsJson
            ? string.Create(CultureInfo.InvariantCulture, $"{{\"{done}\":{rows},\"files\":{parts.Count}}}")
            : string.Create(CultureInfo.InvariantCulture, $"{RowCounts.Were(rows)} {done} in {parts.Count} {(parts.Count == 1 ? "file" : "files")}: {where}"));
        return AdminVerb.Done;
    }

    private sealed record Manifest(int DynamokvBackupSet, DateTimeOffset MadeAt, int N, int R, int W, IReadOnlyList<ManifestPart> Members, IReadOnlyList<string> Missing);

    private sealed record ManifestPart(string Node, string Address, string File, long Rows, string Sha256);
}

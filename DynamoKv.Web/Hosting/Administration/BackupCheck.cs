using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>Reads a backup to its end, or all that a folder's manifest names, and changes nothing.</summary>
internal static class BackupCheck
{
    /// <summary>Gives the exit code.</summary>
    public static Task<int> RunAsync(AdminCall call, string path) => Directory.Exists(path)
        ? FolderAsync(call, path)
        : BackupSource.KindOf(path) switch
        {
            BackupKind.Node => ClusterBackup.SayAsync(call, "whole", [Verify(path)], path),
            BackupKind.Export => ExportAsync(call, path),
            BackupKind.Empty => throw new ServerRefusedException($"{path} is empty: there is nothing to restore from it."),
            BackupKind.Other or _ => throw new ServerRefusedException($"{path} begins neither as a backup nor as an export: name another file."),
        };

    private static async Task<int> FolderAsync(AdminCall call, string folder)
    {
        var manifest = BackupManifest.Read(folder);
        var (rows, problems) = (new List<long>(), new List<string>());
        foreach (var part in manifest.Members)
        {
            try
            {
                rows.Add(Verify(Path.Combine(folder, Path.GetFileName(part.File)), part.Sha256));
            }
            catch (Exception problem) when (problem is ServerRefusedException or IOException or UnauthorizedAccessException)
            {
                problems.Add(problem.Message); // whoever has to restore needs to know which are left
            }
        }

        await call.WarnAsync(manifest.Warning());
        return problems.Count == 0
            ? await ClusterBackup.SayAsync(call, "whole", [.. rows], folder)
            : throw new ServerRefusedException(string.Join(
                Environment.NewLine, [.. problems, $"Whole files: {rows.Count} of {rows.Count + problems.Count}. Make a new backup, or keep an older one."]));
    }

    private static async Task<int> ExportAsync(AdminCall call, string file)
    {
        var rows = await ClusterImport.CheckAsync(file, outcome: "");
        await call.WarnAsync("An export has no checksum and no last line of its own: compare its rows with the number that was written.");
        return await ClusterBackup.SayAsync(call, "readable", [rows], file);
    }

    private static long Verify(string file, string sha256) =>
        !File.Exists(file) ? throw new ServerRefusedException($"{file} is named in the manifest, and is missing.")
        : ManifestPart.SumOf(file) == sha256 ? Verify(file)
        : throw new ServerRefusedException($"{file} is not the file that the manifest names: its SHA-256 is another one.");

    private static long Verify(string file)
    {
        try
        {
            return NodeBackup.Verify(BackupSource.LinesOf(file));
        }
        catch (BackupRefusedException damage)
        {
            throw new ServerRefusedException($"Line {damage.Line} of {Path.GetFileName(file)}: {damage.Reason}. It can't be restored.");
        }
    }
}

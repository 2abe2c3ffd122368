// The manifest that describes the files in a cluster backup folder.
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The manifest entry for one member's backup file.</summary>
internal sealed record BackupManifestEntry(string Node, string Address, string File, long Rows, string Sha256)
{
    /// <summary>Returns the path of the file, which is never outside the backup's folder.</summary>
    public string GetPath(string folder) => Path.Combine(folder, Path.GetFileName(File));

    /// <summary>Returns a file's SHA-256 hash in lowercase hexadecimal.</summary>
    public static string ComputeSha256(string file)
    {
        using var stream = System.IO.File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }
}

/// <summary>
/// Lists the files in a cluster backup and the members that were skipped. The manifest is written last, so a folder
/// without a manifest is an incomplete backup.
/// </summary>
internal sealed record BackupManifest(
    int DynamokvBackupSet, DateTimeOffset MadeAt, int N, int R, int W, IReadOnlyList<BackupManifestEntry> Members, IReadOnlyList<string> Missing)
{
    public const string FileName = "manifest.json";

    public const int FormatVersion = 1;

    private static readonly JsonSerializerOptions JsonOptions =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, WriteIndented = true, NewLine = "\n" };

    /// <summary>True if the command failed because writes may be missing. A retry may reuse the folder.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Failed { get; init; }

    /// <summary>True if writes may be missing, but the command accepted that because of --partial.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Partial { get; init; }

    /// <summary>Returns true if the folder has a manifest, unless that manifest records a failure.</summary>
    public static bool IsFinishedBackup(string folder)
    {
        try
        {
            return File.Exists(Path.Combine(folder, FileName)) && !Read(folder).Failed;
        }
        catch (RequestRejectedException)
        {
            return true; // The files of a backup with an unreadable manifest can still be restored.
        }
    }

    public static BackupManifest Read(string folder)
    {
        const string Advice = "You can still check each backup file in the folder individually.";
        var file = Path.Combine(folder, FileName);
        PackedBackup.RefuseCompressedFiles(folder, [file]);
        try
        {
            return JsonSerializer.Deserialize<BackupManifest>(File.ReadAllText(file), JsonOptions) is { DynamokvBackupSet: FormatVersion, Members.Count: > 0, Missing: not null } manifest
                && manifest.Members.All(part => part?.File is not null)
                ? manifest
                : throw new RequestRejectedException(
                    $"{file} is not a backup manifest that this version of DynamoKv can read. {Advice}");
        }
        catch (FileNotFoundException)
        {
            throw new RequestRejectedException($"The backup in {folder} is incomplete because {FileName} is missing. {Advice}");
        }
        catch (JsonException error)
        {
            throw new RequestRejectedException($"The manifest {file} is corrupt at line {error.LineNumber + 1}. {Advice}");
        }
    }

    public void Write(string folder)
    {
        var file = Path.Combine(folder, FileName);
        using var guard = new TemporaryFileGuard(file + AtomicFile.UnfinishedSuffix);
        try
        {
            AtomicFile.Write(file, JsonSerializer.Serialize(this, JsonOptions) + "\n");
        }
        catch (Exception error) when (BackupWriteErrors.IsWriteFailure(error))
        {
            throw BackupWriteErrors.Explain(file, error);
        }
    }
}

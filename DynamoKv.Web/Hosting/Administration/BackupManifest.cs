// What the folder of a cluster's backup says of itself.
using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>The file of one member.</summary>
internal sealed record ManifestPart(string Node, string Address, string File, long Rows, string Sha256)
{
    /// <summary>A file's SHA-256, as a manifest has it.</summary>
    public static string SumOf(string file)
    {
        using var stream = System.IO.File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }
}

/// <summary>Whose files a folder has, and who did not answer. It is written last: without it the folder is no backup.</summary>
internal sealed record BackupManifest(
    int DynamokvBackupSet, DateTimeOffset MadeAt, int N, int R, int W, IReadOnlyList<ManifestPart> Members, IReadOnlyList<string> Missing)
{
    /// <summary>Its name in the folder.</summary>
    public const string FileName = "manifest.json";

    /// <summary>The version of its format.</summary>
    public const int Format = 1;

    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, WriteIndented = true };

    /// <exception cref="ServerRefusedException">When the folder has none, or a damaged one.</exception>
    public static BackupManifest Read(string folder)
    {
        const string Advice = "You can still check each backup file in the folder individually.";
        var file = Path.Combine(folder, FileName);
        try
        {
            return JsonSerializer.Deserialize<BackupManifest>(File.ReadAllText(file), Json) is { DynamokvBackupSet: Format, Members.Count: > 0, Missing: not null } manifest
                && manifest.Members.All(part => part?.File is not null)
                ? manifest
                : throw new ServerRefusedException(
                    $"{file} is not a backup manifest that this version of DynamoKv can read. {Advice}");
        }
        catch (FileNotFoundException)
        {
            throw new ServerRefusedException($"The backup in {folder} is incomplete because {FileName} is missing. {Advice}");
        }
        catch (JsonException broken)
        {
            throw new ServerRefusedException($"The manifest {file} is corrupt at line {broken.LineNumber + 1}. {Advice}");
        }
    }

    public void Write(string folder) =>
        AtomicFile.Write(Path.Combine(folder, FileName), JsonSerializer.Serialize(this, Json) + "\n");

    /// <summary>What the backup lacks for those who did not answer; null: all did.</summary>
    public string? Warning() => Missing.Count == 0 ? null
        : $"The backup does not include {string.Join(", ", Missing)}. " + (Missing.Count < W
            ? $"The other members' files contain every write that was acknowledged by {W} of its replicas."
            : $"Because the write quorum is {W}, some acknowledged writes may be missing "
                + "from the backup. Make another backup when more members are reachable.");
}

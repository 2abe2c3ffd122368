using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// Reads the runs that <see cref="PrecomputedRunWriter"/> added to the static site. Each sweep cell is one file of
/// compressed JSON, which is downloaded when one of its runs is first needed. Not thread-safe.
/// </summary>
/// <param name="download">Returns the file at a path within the site, or null if it is unavailable.</param>
internal sealed class PrecomputedRuns(Func<string, Task<byte[]?>> download)
{
    /// <summary>The folder of the scenario library whose experiments are precomputed.</summary>
    public const string LibraryFolder = "questions";

    public const int Seeds = 10;

    public const string Folder = "_results";

    /// <summary>The list of the cells' paths, with one per line.</summary>
    public const string IndexPath = $"{Folder}/index.txt";

    private readonly Dictionary<string, Task<Dictionary<ulong, SweepRun>?>> _cellsByPath = new(StringComparer.Ordinal);
    private Task<string[]>? _index;

    /// <summary>
    /// Returns the path of a cell's file. It depends on the build, because a browser can still run the previous
    /// build after the host has been updated.
    /// </summary>
    public static string GetPath(string setup)
    {
        var build = BuildInfo.Current;
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{build.Version} {build.Commit} {setup}"));
        return $"{Folder}/{Convert.ToHexStringLower(hash, 0, 16)}.bin";
    }

    /// <summary>Returns a file's runs by seed, or null if the file is damaged.</summary>
    public static Dictionary<ulong, SweepRun>? Decode(byte[] file)
    {
        try
        {
            using var compressed = new GZipStream(new MemoryStream(file), CompressionMode.Decompress);
            using var json = new MemoryStream();
            compressed.CopyTo(json);
            return JsonSerializer.Deserialize(json.ToArray(), PreviewJson.Default.RunsBySeed);
        }
        catch (Exception exception) when (exception is InvalidDataException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns a run, or null if the caller must simulate it.</summary>
    public async Task<SweepRun?> FindAsync(PreviewRunKey key)
    {
        var path = GetPath(key.Setup);
        var index = await (_index ??= LoadIndexAsync());
        if (!index.Contains(path))
        {
            return null;
        }

        if (!_cellsByPath.TryGetValue(path, out var cell))
        {
            _cellsByPath[path] = cell = LoadCellAsync(path);
        }

        return (await cell)?.GetValueOrDefault(key.Seed);
    }

    private async Task<string[]> LoadIndexAsync() =>
        Encoding.UTF8.GetString(await download(IndexPath) ?? []).Split('\n', StringSplitOptions.TrimEntries);

    private async Task<Dictionary<ulong, SweepRun>?> LoadCellAsync(string path) =>
        await download(path) is { } file ? Decode(file) : null;
}

// Reads and writes manifest.json, which records how a folder's results were produced.
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Cli.Bench;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Run;

/// <summary>A scenario's entry in a results manifest. File and Sha256 are null for a built-in scenario.</summary>
internal sealed record ManifestScenario(string Name, string? File, string? Sha256, ulong FirstSeed, ulong LastSeed)
{
    public static ManifestScenario FromSource(ScenarioSource source) => new(
        source.File.Name, ResultsManifest.AbbreviateHomePath(source.Path), Convert.ToHexStringLower(SHA256.HashData(source.Bytes)),
        source.File.Seed, unchecked(source.File.Seed + (ulong)source.File.Repeat - 1));

    /// <summary>Computes a file's SHA-256 hash in the format that sha256sum prints.</summary>
    public static string ComputeFileHash(string path) =>
        Convert.ToHexStringLower(SHA256.HashData(System.IO.File.ReadAllBytes(path)));
}

/// <summary>The set of runs that a "run" command requested.</summary>
/// <param name="Cell">The only sweep cell requested, or null for all cells.</param>
internal sealed record RequestedRuns(IReadOnlyList<(string Name, ulong FirstSeed, ulong LastSeed)> Scenarios, int ShardCount, string? Cell);

/// <summary>
/// Records the version, command, scenarios, seeds and machine in manifest.json so that results can be reproduced. The
/// manifest contains no user or host names. Previous and merged manifests are listed under "earlier".
/// </summary>
internal sealed class ResultsManifest
{
    private const string FileName = "manifest.json";
    private const string EarlierProperty = "earlier";
    private const string ShardProperty = "shard";
    private const string CellProperty = "cell";
    private const string ResultVersionsProperty = "result_versions";

    private static readonly JsonSerializerOptions IndentedJsonOptions =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly string _folder;
    private readonly JsonObject _document;
    private readonly TimeProvider _time;
    private readonly long _startTimestamp;

    private ResultsManifest(string folder, JsonObject document, TimeProvider time) =>
        (_folder, _document, _time, _startTimestamp) = (folder, document, time, time.GetTimestamp());

    /// <summary>Writes the manifest for a command. The duration stays null until <see cref="Complete"/>.</summary>
    /// <param name="merged">The folders that a merge combines, and the versions that produced their results.</param>
    public static ResultsManifest Start(
        string folder, string command, IEnumerable<string> arguments, IEnumerable<ManifestScenario> scenarios,
        TimeProvider time, (string[] Folders, string[] Versions)? merged = null)
    {
        var (mergedFolders, versions) = merged ?? ([], [BuildInfo.Current.Version]);
        var document = new JsonObject
        {
            ["version"] = BuildInfo.Current.Version,
            ["commit"] = BuildInfo.Current.CommitText,
            [ResultVersionsProperty] = new JsonArray([.. versions.Select(version => (JsonNode)version)]),
            ["command"] = string.Join(' ', arguments.Select(AbbreviateHomePath).Select(QuoteForShell).Prepend(command).Prepend("dynamokv")),
            ["scenarios"] = new JsonArray([.. scenarios.Select(one => new JsonObject
            {
                ["name"] = one.Name, ["file"] = one.File, ["sha256"] = one.Sha256, ["first_seed"] = one.FirstSeed, ["last_seed"] = one.LastSeed,
            })]),
            ["machine"] = new JsonObject
            {
                ["processor"] = MachineInfo.ProcessorName,
                ["processors"] = Environment.ProcessorCount,
                ["memory_bytes"] = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes,
                ["system"] = RuntimeInformation.OSDescription,
                ["architecture"] = RuntimeInformation.ProcessArchitecture.ToString(),
                ["runtime"] = RuntimeInformation.FrameworkDescription,
            },
            ["started"] = time.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
            ["seconds"] = null,
        };
        if (mergedFolders.Prepend(folder).SelectMany(ReadManifestHistory).ToArray() is { Length: > 0 } before)
        {
            document[EarlierProperty] = new JsonArray(before);
        }

        var manifest = new ResultsManifest(folder, document, time);
        manifest.Write();
        return manifest;
    }

    public void RecordShardAndCell((int Part, int Of) shard, string? cell)
    {
        _document[ShardProperty] = string.Create(CultureInfo.InvariantCulture, $"{shard.Part}/{shard.Of}");
        _document[CellProperty] = cell;
        Write();
    }

    /// <summary>Records that the folder's runs used real processes.</summary>
    public void MarkAsReal()
    {
        _document["real"] = true;
        Write();
    }

    /// <summary>Returns the versions that produced a folder's results, as far as its manifest records them.</summary>
    public static string[] ReadResultVersions(string folder)
    {
        var history = ReadManifestHistory(folder).OfType<JsonObject>().ToList();
        var versions = history.FirstOrDefault()?[ResultVersionsProperty] as JsonArray
            ?? history.SelectMany(ListResultVersions);
        return [.. versions.OfType<JsonValue>().Select(version => version.ToString()).Distinct()];
    }

    /// <summary>Returns the runs requested by a folder's last command, or null if none were recorded.</summary>
    public static RequestedRuns? ReadRequestedRuns(string folder)
    {
        var manifest = ReadLatest(folder);
        return (string?)manifest?[ShardProperty] is not { } shard ? null : new RequestedRuns(
            [.. GetScenarios(manifest).Select(one => ((string)one["name"]!, (ulong)one["first_seed"]!, (ulong)one["last_seed"]!))],
            int.Parse(shard.Split('/')[^1], CultureInfo.InvariantCulture), (string?)manifest[CellProperty]);
    }

    public void Complete()
    {
        _document["seconds"] = Math.Round(_time.GetElapsedTime(_startTimestamp).TotalSeconds, 3);
        Write();
    }

    /// <summary>Returns the first seed of a scenario's runs in a folder, or null if it was not recorded.</summary>
    public static ulong? ReadFirstSeed(string folder, string scenario) =>
        (ulong?)GetScenarios(ReadLatest(folder)).FirstOrDefault(one => (string?)one["name"] == scenario)?["first_seed"];

    /// <summary>Returns true if a file in a folder is a saved copy of a scenario, and was never itself run.</summary>
    public static bool IsSavedCopy(string folder, string path)
    {
        var sources = ReadManifestHistory(folder)
            .SelectMany(manifest => GetScenarios(manifest as JsonObject)).ToArray();
        var (hash, fullPath) = (ManifestScenario.ComputeFileHash(path), Path.GetFullPath(path));
        return sources.Any(source => (string?)source["sha256"] == hash)
            && !sources.Select(source => (string?)source["file"]).OfType<string>()
                .Any(file => file == AbbreviateHomePath(fullPath) || Path.GetFullPath(file) == fullPath);
    }

    /// <summary>Replaces the home directory in a path with "~" so that the user's name is not recorded.</summary>
    public static string AbbreviateHomePath(string argument)
    {
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        return home.Length > 1 && (argument == home || argument.StartsWith(home + Path.DirectorySeparatorChar, StringComparison.Ordinal)) ? $"~{argument[home.Length..]}" : argument;
    }

    // A manifest of 0.12.0 or earlier has only the version of its command, and a merge produces no results.
    private static IEnumerable<JsonNode?> ListResultVersions(JsonObject manifest)
    {
        var isMerge = manifest["command"]?.ToString().StartsWith("dynamokv merge ", StringComparison.Ordinal) == true;
        return manifest[ResultVersionsProperty] as JsonArray ?? Enumerable.Repeat(manifest["version"], isMerge ? 0 : 1);
    }

    private static JsonObject? ReadLatest(string folder) =>
        Path.Combine(folder, FileName) is var path && File.Exists(path) ? TryReadJson(path) : null;

    private static IEnumerable<JsonObject> GetScenarios(JsonObject? manifest) =>
        (manifest?["scenarios"] as JsonArray ?? []).OfType<JsonObject>();

    // Returns the folder's manifests as a flat list, newest first.
    private static IEnumerable<JsonNode> ReadManifestHistory(string folder)
    {
        if (ReadLatest(folder) is not { } newest)
        {
            yield break;
        }

        var before = newest[EarlierProperty] as JsonArray ?? [];
        newest.Remove(EarlierProperty);
        yield return newest;
        foreach (var one in before.OfType<JsonNode>())
        {
            yield return one.DeepClone();
        }
    }

    private static JsonObject? TryReadJson(string path)
    {
        try
        {
            return JsonNode.Parse(File.ReadAllText(path)) as JsonObject;
        }
        catch (JsonException)
        {
            return null; // The file is not a manifest, so it will be overwritten like any other result file.
        }
    }

    private static string QuoteForShell(string argument) =>
        argument.Length > 0 && argument.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or '/' or '\\' or ':' or ',' or '=' or '~' or '%' or '+')
            ? argument
            : $"'{argument.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private void Write() => AtomicFile.Write(Path.Combine(_folder, FileName), _document.ToJsonString(IndentedJsonOptions) + "\n");
}

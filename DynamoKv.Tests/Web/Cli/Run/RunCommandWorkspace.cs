using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>A temporary folder for scenarios and results, with helpers that invoke 'run' and 'merge'.</summary>
internal sealed class RunCommandWorkspace : IDisposable
{
    public const string SweepScenario = """
        dynamokv: 1
        name: small-sweep
        summary: "Two quorums, three seeds each."
        seed: 3
        until: 1s
        settle: 500ms
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 }, anti_entropy: off }
        network: { latency: { dist: exponential, mean: 2ms } }
        workload: { clients: 2, rate: { open: 40/s }, keys: { count: 3 } }
        assert: [ { id: a1, kind: no_lost_acked_writes }, { id: a2, kind: stale_reads, max: 100% } ]
        repeat: 3
        sweep: { cluster.quorum.r: [1, 2] }
        """;

    private readonly TemporaryFolder _folder = new();

    public string GetPath(string name) => Path.Combine(_folder.Path, name);

    /// <summary>Writes a scenario file and returns its path.</summary>
    public string WriteScenario(string name, string text)
    {
        File.WriteAllText(GetPath(name), text);
        return GetPath(name);
    }

    public static async Task<(int Code, string Output, string Errors)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        return (await CliRunner.RunAsync(["run", .. arguments], output, errors), output.ToString(), errors.ToString());
    }

    public static async Task<int> MergeAsync(params string[] arguments) => (await MergeWithOutputAsync(arguments)).Code;

    public static async Task<(int Code, string Output)> MergeWithOutputAsync(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        return (await CliRunner.RunAsync(["merge", .. arguments], output, output), output.ToString());
    }

    /// <summary>Returns the contents of every file under a folder, keyed by relative path.</summary>
    public SortedDictionary<string, string> ReadAllFiles(string name) => new(
        Directory.GetFiles(GetPath(name), "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(GetPath(name), file).Replace('\\', '/'), File.ReadAllText),
        StringComparer.Ordinal);

    /// <summary>Reads all files in a results folder except the manifest, which differs between invocations.</summary>
    public SortedDictionary<string, string> ReadResultFiles(string name)
    {
        var files = ReadAllFiles(name);
        files.Remove("manifest.json");
        return files;
    }

    public void Dispose() => _folder.Dispose();
}

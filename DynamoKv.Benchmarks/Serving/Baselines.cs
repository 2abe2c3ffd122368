namespace DynamoKv.Benchmarks.Serving;

/// <summary>Resolves the names and paths in the --against option.</summary>
internal static class Baselines
{
    private const int NodeCount = 3;

    public static IReadOnlyList<string> Defaults { get; } = ["valkey", "etcd"];

    /// <summary>Returns why the baseline cannot run, or null if it can.</summary>
    public static string? FindProblem(string baseline) => baseline switch
    {
        "valkey" => FindMissingProgram(ValkeyStore.Program),
        "etcd" => FindMissingProgram(EtcdStore.Program),
        _ when !File.Exists(baseline) => $"The baseline '{baseline}' is not valkey, etcd or the path of a file.",
        _ when !CanRun(baseline) => $"The baseline '{baseline}' is neither a .dll nor executable. Run chmod +x on it.",
        _ => null,
    };

    public static IBenchmarkStore Create(string baseline) => baseline switch
    {
        "valkey" => new ValkeyStore(),
        "etcd" => new EtcdStore(),
        _ => CreateBuild(baseline, Path.GetFullPath(baseline)),
    };

    public static DynamoKvStore CreateBuild(string name, string program) => new(name, program, NodeCount);

    private static string? FindMissingProgram(string program) => BaselineProcess.IsInstalled(program)
        ? null
        : $"{program} is not on the PATH. Install it, for example from conda-forge, to compare with it.";

    private static bool CanRun(string path) => path.EndsWith(".dll", StringComparison.OrdinalIgnoreCase)
        || OperatingSystem.IsWindows() || File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute);
}

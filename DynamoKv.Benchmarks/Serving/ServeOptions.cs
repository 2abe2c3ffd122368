using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Benchmarks.Serving.Recovery;
using DynamoKv.Benchmarks.Serving.Scaling;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>The command-line arguments of the "serve" command.</summary>
public sealed record ServeOptions
{
    internal const string SoakPart = "soak";

    private const int DefaultSoakMinutes = 45;
    private const int MaxSoakMinutes = 7 * 24 * 60;
    private const int MinKeys = 1_000; // A batch or an etcd transaction must not wrap around the key space.
    private const int MaxRounds = 10_000;
    private const int MaxSeconds = 3_600;
    private const int MinNodes = 3; // Every key has three replicas.
    private const int MaxNodes = 32;

    private static readonly string[] PartNames =
    [
        "large", "memory", "durable", "batch", "trouble", "latency", "values", "size", "pinned", "tail",
        "expiry", "overload", ScalingBenchmark.Name, "forms", BulkBenchmark.Name, RecoveryBenchmark.Name,
    ];

    public static string Usage { get; } = $"""
        Usage: serve [<part>...] [<option>...]
               serve soak [--minutes N]
               serve recovery --help
        Parts (default: all):
          {string.Join(", ", PartNames)}
          --rounds N       Rounds per system, or per load for overload (default: 5)
          --seconds N      Seconds per round (default: 5)
          --quick          Changes the defaults to 3 rounds of 2 seconds
          --warm-up N      Seconds of warm-up per system and workload (default: until compilation takes less than
                           {100 * ClusterWarmUp.MaxShare}% of the nodes' CPU time, but at most
                           {ClusterWarmUp.MaxSeconds}, and {BulkBenchmark.DefaultWarmUpSeconds} per cluster for bulk)
          --keys N         Number of keys for large, size and expiry (default: 1000000), and for bulk
          --value-size N   Bytes per value for bulk. Without this option and --keys, bulk measures
                           {string.Join(", and then ", BulkDataSet.Defaults)}.
          --workloads A,B  Workloads (default: all). For large: puts, gets, batches.
                           For size, also {Workload.BatchedGets.Name}.
                           For scaling: {string.Join(", ", GetWorkloadNames(ScalingBenchmark.Name))}
                           (client-puts and client-gets use the .NET client, with every node's address)
                           For overload: {string.Join(", ", OverloadBenchmark.WorkloadNames)}
                           For bulk: {string.Join(", ", GetWorkloadNames(BulkBenchmark.Name))}
          --against A,B    Baselines for large: valkey, etcd, none, or the path of another build of DynamoKv, which is
                           a .dll, an executable or a script that ends with exec (default: valkey and etcd, if they
                           are on the PATH). Another build also applies to trouble, latency, overload, scaling and bulk.
          --cores A,B      Cores that the nodes share in overload: 1, 2 or both (default: 2,1)
          --connections N  Connections at 1x for overload (default: found by doubling)
          --per-node N     Connections per node for scaling (default: depends on the workload, and is printed)
          --tls            Uses TLS between the nodes for scaling. Clients still use plain HTTP.
          --chart FILE     Writes an SVG chart of overload, for the fewest cores measured
          --nodes A,B      Cluster sizes for scaling, which all stay up (default: 3,9,3x3). 3x3 is three clusters of
                           three nodes of this build, which are loaded at once and compared with one cluster of nine.
                           For overload, one size (default: 5).
          --minutes N      Duration of soak, which checks that resources level off (default: {DefaultSoakMinutes})
        """;

    /// <summary>The parts to run, in order. The "large" part is always first.</summary>
    public IReadOnlyList<string> Parts { get; private init; } = PartNames;

    public int Rounds { get; private init; } = 5;

    public TimeSpan RoundDuration { get; private init; } = TimeSpan.FromSeconds(5);

    /// <summary>The duration of each warm-up, or null to warm up until the nodes have compiled their code.</summary>
    public TimeSpan? WarmUp { get; private init; }

    public int Keys => KeyCount ?? 1_000_000;

    public IReadOnlyList<BulkDataSet> BulkDataSets =>
        KeyCount is null && ValueBytes is null ? BulkDataSet.Defaults : [BulkDataSet.Create(KeyCount, ValueBytes)];

    public IReadOnlyList<Workload> Workloads => Select(Workload.All, workload => workload.Name);

    /// <summary>The names or paths of the baselines, or null to use the installed ones.</summary>
    public IReadOnlyList<string>? Baselines { get; private init; }

    /// <summary>The baselines that are paths of other builds of DynamoKv.</summary>
    public IReadOnlyList<string> OtherBuilds => [.. (Baselines ?? []).Except(Serving.Baselines.Defaults)];

    /// <summary>The numbers of cores that the nodes share under overload, in the order of measurement.</summary>
    public IReadOnlyList<int> Cores { get; private init; } = [2, 1];

    /// <summary>The number of connections for overload at 1x, or null to search for it.</summary>
    public int? Connections { get; private init; }

    /// <summary>The number of connections per node for scaling, or null for each workload's default.</summary>
    public int? ConnectionsPerNode { get; private init; }

    public string? ChartPath { get; private init; }

    public IReadOnlyList<ScalingLayout> Layouts => ChosenLayouts ?? [new(1, 3), new(1, 9), new(3, 3)];

    public int OverloadNodes => ChosenLayouts?[0].Size ?? 5;

    private IReadOnlyList<ScalingLayout>? ChosenLayouts { get; init; }

    /// <summary>True if the nodes of scaling use TLS between them.</summary>
    public bool UsesTls { get; private init; }

    public int SoakMinutes { get; private init; } = DefaultSoakMinutes;

    /// <summary>The build that recovery measures instead of this one.</summary>
    public string? Build { get; private init; }

    /// <summary>False if the only parts are bulk and recovery, which time each operation once.</summary>
    internal bool HasRounds => Parts.Except([BulkBenchmark.Name, RecoveryBenchmark.Name]).Any();

    internal int? KeyCount { get; private init; }

    internal int? ValueBytes { get; private init; }

    internal IReadOnlyList<string>? WorkloadNames { get; private init; }

    /// <summary>Parses the arguments that follow the command name.</summary>
    /// <exception cref="FormatException">An argument is invalid. The message is meant for the user.</exception>
    public static ServeOptions Parse(IReadOnlyList<string> arguments)
    {
        var options = arguments.Contains("--quick")
            ? new ServeOptions { Rounds = 3, RoundDuration = TimeSpan.FromSeconds(2) }
            : new ServeOptions();
        var parts = new List<string>();
        var rest = new Queue<string>(arguments);
        while (rest.TryDequeue(out var argument))
        {
            if (!argument.StartsWith('-'))
            {
                parts.Add(ParsePart(argument));
            }
            else if (argument != "--quick")
            {
                options = options.Apply(argument, rest);
            }
        }

        options = parts.Count == 0 ? options : options with { Parts = [.. parts.Distinct().OrderBy(IsNotLarge)] };
        options.RequirePart(
            arguments, "--against", "large", "trouble", "latency", "overload", ScalingBenchmark.Name,
            BulkBenchmark.Name);
        options.RequirePart(arguments, "--keys", "large", "size", "expiry", BulkBenchmark.Name, RecoveryBenchmark.Name);
        options.RequirePart(arguments, "--value-size", BulkBenchmark.Name, RecoveryBenchmark.Name);
        options.RequirePart(arguments, "--build", RecoveryBenchmark.Name);
        options.RequirePart(arguments, "--workloads", [.. PartNames.Where(part => GetWorkloadNames(part).Count > 0)]);
        options.RequirePart(arguments, "--connections", "overload");
        options.RequirePart(arguments, "--per-node", ScalingBenchmark.Name);
        options.RequirePart(arguments, "--cores", "overload");
        options.RequirePart(arguments, "--chart", "overload");
        options.RequirePart(arguments, "--nodes", "overload", ScalingBenchmark.Name);
        options.RequirePart(arguments, "--tls", ScalingBenchmark.Name);
        options.RequirePart(arguments, "--minutes", SoakPart);
        if (parts.Contains(SoakPart)
            && arguments.Any(argument => argument is not (SoakPart or "--minutes") && !argument.All(char.IsDigit)))
        {
            throw new FormatException("soak runs without other parts, and its only option is --minutes.");
        }

        if (!options.HasRounds && arguments.Intersect(["--rounds", "--seconds", "--quick"]).Any())
        {
            throw new FormatException(
                $"{options.Parts[0]} times each operation once, so it has no rounds. Shorten it with --keys.");
        }

        if (options.Parts.Contains("overload") && options.ChosenLayouts is not (null or [{ IsSplit: false }]))
        {
            throw new FormatException("overload measures one cluster, so --nodes takes one size, such as 9.");
        }

        if (options.FindConflict() is { } conflict)
        {
            throw new FormatException(conflict);
        }

        return options with { Parts = [.. options.Parts.Where(options.HasWork)] };

        static bool IsNotLarge(string part) => part != "large";
    }

    /// <summary>Returns the workloads that --workloads names, in its order, or all if the option is absent.</summary>
    internal IReadOnlyList<T> Select<T>(IReadOnlyList<T> workloads, Func<T, string> getName) => WorkloadNames is null
        ? workloads
        : [.. WorkloadNames.SelectMany(name => workloads.Where(workload => getName(workload) == name))];

    private ServeOptions Apply(string option, Queue<string> rest)
    {
        return option switch
        {
            "--rounds" => this with { Rounds = TakeNumber(1, MaxRounds) },
            "--seconds" => this with { RoundDuration = TimeSpan.FromSeconds(TakeNumber(1, MaxSeconds)) },
            "--warm-up" => this with { WarmUp = TimeSpan.FromSeconds(TakeNumber(1, MaxSeconds)) },
            "--keys" => this with { KeyCount = TakeNumber(1, KeySequence.MaxCount) },
            "--value-size" => this with { ValueBytes = TakeNumber(1, BulkDataSet.MaxValueBytes) },
            "--workloads" => this with { WorkloadNames = [.. TakeList().Distinct()] },
            "--against" => this with { Baselines = [.. TakeList().Where(name => name != "none")] },
            "--build" => this with { Build = TakeValue() },
            "--cores" => this with { Cores = [.. TakeList().SelectMany(ParseCores).Distinct()] },
            "--connections" => this with { Connections = TakeNumber(1, SaturationSearch.MaxConnections) },
            "--per-node" => this with { ConnectionsPerNode = TakeNumber(1, SaturationSearch.MaxConnections) },
            "--minutes" => this with { SoakMinutes = TakeNumber(1, MaxSoakMinutes) },
            "--chart" => this with { ChartPath = TakeValue() },
            "--nodes" => this with { ChosenLayouts = [.. TakeList().Select(ParseLayout).Distinct()] },
            "--tls" => this with { UsesTls = true },
            _ => throw new FormatException($"Unknown option '{option}'."),
        };

        string TakeValue() => rest.TryDequeue(out var value) && !value.StartsWith("--", StringComparison.Ordinal)
            ? value
            : throw new FormatException($"{option} requires a value.");

        string[] TakeList() => TakeValue().Split(',') is var items && !items.Contains("")
            ? items
            : throw new FormatException($"{option} requires a comma-separated list without empty items.");

        int[] ParseCores(string text) => text == "both" ? [2, 1] : [ParseNumber(text, 1, 2)];

        int TakeNumber(int min, int max) => ParseNumber(TakeValue(), min, max);

        ScalingLayout ParseLayout(string text) => text.Split('x') is [var count, var size]
            ? new(ParseNumber(count, 1, MaxNodes / MinNodes), ParseNumber(size, MinNodes, MaxNodes))
            : new(1, ParseNumber(text, MinNodes, MaxNodes));

        int ParseNumber(string text, int min, int max) =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max
                ? number
                : throw new FormatException($"{option} requires a whole number from {min} to {max}.");
    }

    private void RequirePart(IReadOnlyList<string> arguments, string option, params string[] parts)
    {
        if (arguments.Contains(option) && !Parts.Intersect(parts).Any())
        {
            throw new FormatException($"{option} applies only to {string.Join(" and ", parts)}.");
        }
    }

    // Finds an option that would have no effect.
    private string? FindConflict()
    {
        var hasCurves = Select(ClusterLoads.All, load => load.Name).Count > 0;
        return WorkloadNames?.Except(Parts.SelectMany(GetWorkloadNames)).FirstOrDefault() is { } unknown
                ? $"Unknown workload '{unknown}' for the selected parts."
            : !Parts.Contains("large") && Baselines?.Except(OtherBuilds).FirstOrDefault() is { } store
                ? $"--against {store} applies only to large."
            : !hasCurves && (ChartPath is not null || Connections is not null)
                ? "--chart and --connections do not apply to the ledger. Add another workload."
            : KeyCount < MinKeys && Parts is not [RecoveryBenchmark.Name]
                ? $"--keys requires at least {MinKeys}, except for recovery."
            : ChartPath is not null && OtherBuilds.Count > 1 ? "--chart can show only one other build."
            : null;
    }

    // A part that has workloads is skipped if --workloads names none of them.
    private bool HasWork(string part) =>
        GetWorkloadNames(part) is not [_, ..] names || Select(names, name => name).Count > 0;

    private static IReadOnlyList<string> GetWorkloadNames(string part) => part switch
    {
        "large" => [.. Workload.All.Select(workload => workload.Name)],
        "size" => [.. NodeFootprintBenchmark.Workloads.Select(workload => workload.Name)],
        "overload" => OverloadBenchmark.WorkloadNames,
        ScalingBenchmark.Name => [.. ScalingWorkload.All.Select(workload => workload.Name)],
        BulkBenchmark.Name => [.. BulkOperation.All.Select(operation => operation.Name)],
        RecoveryBenchmark.Name => [.. RecoveryRow.All.Select(row => row.Name)],
        _ => [],
    };

    private static string ParsePart(string name) => PartNames.Contains(name) || name == SoakPart
        ? name
        : throw new FormatException($"Unknown part '{name}'.");
}

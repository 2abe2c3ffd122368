using DynamoKv.Benchmarks;
using DynamoKv.Benchmarks.Classrooms;
using DynamoKv.Benchmarks.ClientCost;
using DynamoKv.Benchmarks.Exercises;
using DynamoKv.Benchmarks.Grading;
using DynamoKv.Benchmarks.Hunting;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving;
using DynamoKv.Benchmarks.Soak;
using DynamoKv.Benchmarks.Sweeps;
using DynamoKv.Benchmarks.TornWal;

if (args is ["hashes", ..])
{
    return HashesCommand.Run(args); // Not a benchmark: prints log hashes to compare across processes.
}

if (args is ["processes", ..])
{
    return await ProcessesCommand.RunAsync(args); // Not a benchmark: kills nodes under load and checks the data.
}

if (args is ["soak", ..])
{
    return await SoakCommand.RunAsync(args); // Not a benchmark: checks a long-running cluster for resource growth.
}

if (args is ["torn-wal", ..])
{
    return TornWalCommand.Run(args); // Not a benchmark: checks recovery from simulated power failures.
}

if (args is ["serve", ..])
{
    return await ServeCommand.RunAsync(args); // Compares real nodes under load with baseline servers.
}

if (args is ["client", ..])
{
    return await ClientCostCommand.RunAsync(args); // Compares the client's features with a bare HttpClient.
}

if (args is ["bare-server", var port])
{
    // Runs a baseline server for the "serve" command.
    return await BaselineServer.RunAsync(int.Parse(port, CultureInfo.InvariantCulture));
}

if (args is ["classroom", ..])
{
    return await ClassroomCommand.RunAsync(args); // Measures server load while many students follow a class.
}

if (args is ["browsers", ..])
{
    return await BrowsersCommand.RunAsync(args); // Measures many browsers that view the same run.
}

if (args is ["classroom-followers", var server, var path, .. var seats])
{
    // Hosts the headless browsers in a child process.
    return await HeadlessBrowserProcess.RunAsync(server, path, seats);
}

if (args is ["swarm", ..])
{
    return SwarmCommand.Run(args); // Not a benchmark: checks the guarantees on random simulations.
}

if (args is ["staleness", ..])
{
    return StalenessCommand.Run(args); // Compares simulated staleness with the model and published results.
}

if (args is ["hunt", .. var huntArguments])
{
    return await HuntBenchmark.RunAsync(huntArguments); // Measures the speed, memory use and results of hunts.
}

if (args is ["sweep", .. var sweepArguments])
{
    return await SweepBenchmark.RunAsync(sweepArguments); // Compares a sweep's CPU time with another build's.
}

if (args is ["exercises", ..])
{
    return await ExercisesBenchmark.RunAsync(args); // Runs the exercises' checks on right and wrong solutions.
}

if (args is ["grade", .. var gradeArguments])
{
    return await GradeBenchmark.RunAsync(gradeArguments); // Times the grading of a class's submissions.
}

if (args is ["run-row", var isTracing])
{
    // Runs one configuration of the "run" benchmark in a child process.
    return RunBenchmark.MeasureAndPrint(bool.Parse(isTracing));
}

var benchmarks = new Dictionary<string, Action<BenchmarkReport>>(StringComparer.Ordinal)
{
    ["core"] = SimulatorCoreBenchmark.Run,
    ["quorum"] = QuorumBenchmark.Run,
    ["run"] = RunBenchmark.Run,
    ["scenario"] = ScenarioBenchmark.Run,
    ["session"] = SessionBenchmark.Run,
    ["scale"] = ScaleBenchmark.Run,
    ["ring"] = RingBenchmark.Run,
    ["storage"] = StorageBenchmark.Run,
    ["clocks"] = ClockBenchmark.Run,
    ["merkle"] = MerkleBenchmark.Run,
    ["host"] = HostBenchmark.Run,
    ["transport"] = TransportBenchmark.Run,
    ["histories"] = HistoryBenchmark.Run,
};

var selected = args is ["all"] ? [.. benchmarks.Keys] : args;
if (selected.Length == 0 || selected.Any(name => !benchmarks.ContainsKey(name)))
{
    Console.Error.WriteLine($"Specify one or more benchmarks ({string.Join(", ", benchmarks.Keys)}) or 'all'. "
        + "Other commands: hashes, swarm, staleness, hunt, sweep, processes, soak, torn-wal, "
        + "serve, client, classroom, browsers, exercises, grade.");
    return 1;
}

var report = new BenchmarkReport(Console.Out);
report.WriteHeader();
foreach (var name in selected)
{
    benchmarks[name](report);
}

return 0;

/// <summary>The entry point of the benchmarks, internal so that other projects cannot see it.</summary>
internal sealed partial class Program;

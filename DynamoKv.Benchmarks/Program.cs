using DynamoKv.Benchmarks;
using DynamoKv.Benchmarks.Classrooms;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving;
using DynamoKv.Benchmarks.Soak;
using DynamoKv.Benchmarks.TornWal;

if (args is ["hashes", ..])
{
    return HashesVerb.Run(args); // no benchmark: the log hashes of many seeds, for comparing two processes
}

if (args is ["processes", ..])
{
    return await ProcessesVerb.RunAsync(args); // no benchmark: kills real nodes under load and judges what is left
}

if (args is ["soak", ..])
{
    return await SoakVerb.RunAsync(args); // no benchmark: a cluster at work for long, which must not grow
}

if (args is ["torn-wal", ..])
{
    return TornWalVerb.Run(args); // no benchmark: databases as power cuts leave them
}

if (args is ["serve", ..])
{
    return await ServeVerb.RunAsync(args); // real nodes under load beside what they are compared with
}

if (args is ["bare-server", var port])
{
    return await BareServer.RunAsync(int.Parse(port, CultureInfo.InvariantCulture)); // one of those
}

if (args is ["classroom", ..])
{
    return await ClassroomVerb.RunAsync(args); // a class with followers on one server
}

if (args is ["browsers", ..])
{
    return await BrowsersVerb.RunAsync(args); // many browsers on one run
}

if (args is ["classroom-followers", var server, var path, .. var seats])
{
    return await FollowersProcess.RunAsync(server, path, seats); // they, in a process of their own
}

if (args is ["swarm", ..])
{
    return SwarmVerb.Run(args); // no benchmark either: random runs that must hold what was promised
}

if (args is ["staleness", ..])
{
    return StalenessVerb.Run(args); // nor is this: published staleness beside the model and beside the nodes
}

if (args is ["run-row", var isTracing])
{
    return RunBenchmark.Print(bool.Parse(isTracing)); // a row of "run", in a process of its own
}

var verbs = new Dictionary<string, Action<Report>>(StringComparer.Ordinal)
{
    ["core"] = CoreBenchmark.Run,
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

var chosen = args is ["all"] ? [.. verbs.Keys] : args;
if (chosen.Length == 0 || chosen.Any(verb => !verbs.ContainsKey(verb)))
{
    Console.Error.WriteLine($"Specify one or more benchmarks ({string.Join(", ", verbs.Keys)}) or 'all'. "
        + "Other commands: hashes, swarm, staleness, processes, soak, torn-wal, serve, classroom, browsers.");
    return 1;
}

var report = new Report(Console.Out);
report.Open();
foreach (var verb in chosen)
{
    verbs[verb](report);
}

return 0;

/// <summary>Not public, so that it is nobody's entry point but its own.</summary>
internal sealed partial class Program;

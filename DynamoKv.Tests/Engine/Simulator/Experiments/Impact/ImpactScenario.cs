using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Runs short experiments. A test gives only the top-level fields that differ from these defaults.</summary>
internal static class ImpactScenario
{
    public const string Crash = "faults: [ { id: f, at: 1s, for: 1s, crash: { node: C } } ]";

    private static readonly string[] Defaults =
    [
        "dynamokv: 1", "name: impact", "until: 3s", "settle: 1s", "repeat: 5", Cluster("n: 3, r: 2, w: 2"),
        Workload(keys: 100),
    ];

    public static string Cluster(string quorum, string more = "profile: production") =>
        $"cluster: {{ quorum: {{ {quorum}, sloppy: false }}, ring: {{ tokens: 16 }}, timeout: 200ms, {more} }}";

    public static string Workload(int keys, string more = "rate: { open: 60/s }") =>
        $"workload: {{ clients: auto, keys: {{ count: {keys}, placement: per_seed }}, {more} }}";

    public static string Write(params string[] fields) =>
        string.Join('\n', Defaults.Concat(fields).GroupBy(line => line.Split(':')[0], (_, lines) => lines.Last()));

    public static ScenarioFile Read(params string[] fields) => ScenarioReader.Require(Write(fields));

    public static SweepResults Run(params string[] fields) =>
        SweepResults.Run(Read(fields), TestContext.Current.CancellationToken);

    public static Conclusion ConcludeWithBaseline(params string[] fields)
    {
        return new Conclusion([.. Run(fields).Cells.Select(AddBaseline)], isComplete: true);

        static SweepCellReport AddBaseline(CellResults cell)
        {
            var file = BaselinePlan.Create(cell.Cell.File).File!;
            var runs = cell.Runs.Select(one => SweepCellRunner.Run(file, one.Seed, TestContext.Current.CancellationToken));
            return CellBaseline.Pool(runs.Select(run => (run.Impact!, run.Timeline!))).AddTo(cell.Report);
        }
    }

    public static List<Dictionary<string, string>> ReadCsv(SweepResults results)
    {
        var lines = ImpactCsv.Format([("impact", results.Reports)]).TrimEnd().Split('\n');
        return [.. lines[1..].Select(line => lines[0].Split(',').Zip(line.Split(',')).ToDictionary())];
    }
}

// Stores the runs without faults that 'run --baseline' adds to a results folder.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Cli.Run;

/// <summary>What the impact table needs from one baseline run.</summary>
/// <param name="Setup">The hash of the scenario without faults, which several cells can share.</param>
internal sealed record BaselineRecord(string Setup, ulong Seed, RunImpact Impact, RunTimeline Timeline)
{
    [JsonIgnore]
    public PreviewRunKey Key => new(Setup, Seed);

    public string ToJsonLine() => JsonSerializer.Serialize(this, BaselineJson.Default.BaselineRecord);

    /// <summary>Returns null if the line is invalid, for example because a crash truncated it.</summary>
    public static BaselineRecord? FromJsonLine(string line)
    {
        try
        {
            var record = JsonSerializer.Deserialize(line, BaselineJson.Default.BaselineRecord);
            return record is { Setup: not null, Impact: not null, Timeline.Periods.IsDefault: false } ? record : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>
/// Collects baseline runs, and appends each to the results folder, if there is one. A folder has this file only if
/// baselines were requested. Threads may add runs concurrently, but must have finished before the runs are read.
/// </summary>
internal sealed class BaselineStore
{
    public const string FileName = "baselines.jsonl";

    public const string MissingSeedsOmission =
        "Some seeds were run without --baseline. To add them, repeat the run with --baseline --resume.";

    private readonly Dictionary<PreviewRunKey, BaselineRecord> _records = [];
    private readonly string? _path;

    /// <summary>Creates a store. <see cref="Save"/> replaces the folder's runs with the given ones.</summary>
    /// <param name="folder">The results folder, or null to keep the runs only in memory.</param>
    public BaselineStore(string? folder, IEnumerable<BaselineRecord> records)
    {
        _path = folder is null ? null : Path.Combine(folder, FileName);
        foreach (var record in records)
        {
            _records[record.Key] = record;
        }
    }

    public IEnumerable<BaselineRecord> Records => _records.Values;

    /// <summary>Returns a folder's baselines, or null if none were requested.</summary>
    public static BaselineStore? Read(string folder) => Path.Combine(folder, FileName) is var path && File.Exists(path)
        ? new BaselineStore(folder, LineFile.Read(path).Select(BaselineRecord.FromJsonLine).OfType<BaselineRecord>())
        : null;

    public bool Contains(BaselineJob job) => _records.ContainsKey(job.Key);

    public void Add(BaselineRecord record)
    {
        lock (_records)
        {
            _records[record.Key] = record;
            if (_path is not null)
            {
                File.AppendAllText(_path, record.ToJsonLine() + "\n");
            }
        }
    }

    /// <summary>Rewrites the file without partial lines, in an order that does not depend on the runs' order.</summary>
    public void Save()
    {
        if (_path is null)
        {
            return;
        }

        AtomicFile.Write(_path, stream =>
        {
            foreach (var record in Records.OrderBy(one => one.Setup, StringComparer.Ordinal).ThenBy(one => one.Seed))
            {
                stream.Write(Encoding.UTF8.GetBytes(record.ToJsonLine() + "\n"));
            }
        });
    }

    /// <summary>Pools the baseline of exactly the seeds that a cell has finished.</summary>
    /// <param name="sweepFaults">The faults of all cells, by which some stored baselines are identified.</param>
    public CellBaseline Pool(ScenarioFile cell, IEnumerable<ulong> seeds, FaultPeriod sweepFaults)
    {
        var plan = BaselinePlan.Create(cell);
        if (plan.File is null)
        {
            return CellBaseline.Omit(plan.Omission);
        }

        string[] setups =
        [
            .. PreviewRunKey.ListStoredHashes(plan.File),
            .. PreviewRunKey.ListStoredHashes(plan.File with { RemovedFaults = sweepFaults }),
        ];
        var runs = seeds.Select(seed => Find(setups, seed)).ToList();
        return runs.Contains(null)
            ? CellBaseline.Omit(MissingSeedsOmission)
            : CellBaseline.Pool(runs.Select(run => (run!.Impact, run.Timeline)));
    }

    private BaselineRecord? Find(IEnumerable<string> setups, ulong seed) =>
        setups.Select(setup => _records.GetValueOrDefault(new(setup, seed))).FirstOrDefault(run => run is not null);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(BaselineRecord))]
internal sealed partial class BaselineJson : JsonSerializerContext;

using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Web.Cli.Merge;

/// <summary>Finds runs that were requested but are missing from all of the merged results folders.</summary>
internal static class MissingRunDetector
{
    /// <summary>
    /// Returns a message for each missing or incomplete shard that explains how to fix it. Folders that do not
    /// record their requested runs produce no messages.
    /// </summary>
    public static ImmutableArray<string> DescribeMissingShards(
        IEnumerable<string> folders, IReadOnlyCollection<ScenarioFile> scenarios, IEnumerable<RunRecord> records)
    {
        var wanted = new Dictionary<(string, string, ulong), (int Part, int Of)>();
        foreach (var request in folders.Select(ResultsManifest.ReadRequestedRuns).OfType<RequestedRuns>())
        {
            var files = request.Scenarios.SelectMany(one => scenarios.Where(file => file.Name == one.Name)
                .Select(file => file with { Seed = one.FirstSeed, Repeat = (int)unchecked(one.LastSeed - one.FirstSeed + 1) }));
            foreach (var (job, index) in RunJobs.FromScenarios(files, request.Cell).Select((job, index) => (job, index)))
            {
                wanted.TryAdd(job.Key, ((index % request.ShardCount) + 1, request.ShardCount));
            }
        }

        var present = records.Select(record => record.Key).ToHashSet();
        return
        [
            .. wanted.GroupBy(one => one.Value, one => present.Contains(one.Key)).Where(shard => shard.Contains(false))
                .OrderBy(shard => shard.Key.Of).ThenBy(shard => shard.Key.Part)
                .Select(shard => FormatShardMessage(shard.Key.Part, shard.Key.Of, shard.Count(), shard.Count(isPresent => !isPresent))),
        ];
    }

    private static string FormatShardMessage(int shard, int shardCount, int total, int missing) => shardCount == 1
        ? FormatInvariant($"{missing:N0} of {total:N0} runs are missing. Complete them with 'run --resume', then merge again.")
        : missing == total
            ? FormatInvariant($"Shard {shard} of {shardCount} is missing ({total:N0} runs). Run that shard with '--shard {shard}/{shardCount}', then merge again.")
            : FormatInvariant(
                $"Shard {shard} of {shardCount} is missing {missing:N0} of {total:N0} runs. Complete it with 'run --resume', then merge again.");

    private static string FormatInvariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

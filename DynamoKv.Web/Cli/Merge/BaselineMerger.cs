using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Cli.Merge;

/// <summary>Combines the baseline runs of results folders.</summary>
internal static class BaselineMerger
{
    /// <summary>Returns the target's new baselines, not yet saved, or null if no folder has any.</summary>
    /// <exception cref="SettingException">Two folders have different results for the same run.</exception>
    public static BaselineStore? Merge(IEnumerable<string> folders, string target)
    {
        Dictionary<PreviewRunKey, BaselineRecord>? merged = null;
        foreach (var folder in folders.Append(target))
        {
            if (BaselineStore.Read(folder) is not { } store)
            {
                continue;
            }

            merged ??= [];
            foreach (var record in store.Records)
            {
                if (!merged.TryAdd(record.Key, record) && merged[record.Key].ToJsonLine() != record.ToJsonLine())
                {
                    throw new SettingException(
                        $"The baseline with seed {record.Seed} has a different result in '{folder}'. "
                        + "The folders were produced by different versions of DynamoKv.");
                }
            }
        }

        return merged is null ? null : new BaselineStore(target, merged.Values);
    }
}

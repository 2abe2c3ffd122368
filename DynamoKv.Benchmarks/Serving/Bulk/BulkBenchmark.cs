using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>
/// Reports the time of operations on all keys, relative to writing those keys. Another build runs afterward with its
/// own baseline, and only this build gets verdicts.
/// </summary>
internal static class BulkBenchmark
{
    public const string Name = "bulk";
    public const int DefaultWarmUpSeconds = 10;

    public static async Task RunAsync(ComparisonTable table, ServeOptions options, string folder)
    {
        foreach (var data in options.BulkDataSets)
        {
            table.StartNewTable();
            foreach (var build in options.OtherBuilds.Prepend<string?>(null))
            {
                await MeasureAsync(table, options, data, build, Directory.CreateDirectory(Path.Combine(folder, Name)));
            }
        }
    }

    private static async Task MeasureAsync(
        ComparisonTable table, ServeOptions options, BulkDataSet data, string? otherBuild, DirectoryInfo folder)
    {
        var write = TimeSpan.Zero;
        await new BulkPass(otherBuild ?? RealNode.DefaultAssemblyPath, data, folder.FullName, WriteRow)
        {
            Operations = options.Select(BulkOperation.All, operation => operation.Name),
            WarmUp = options.WarmUp ?? TimeSpan.FromSeconds(DefaultWarmUpSeconds),
        }.RunAsync();
        folder.Delete(recursive: true);

        void WriteRow(BulkOperation operation, TimeSpan time)
        {
            write = operation == BulkOperation.Write ? time : write;
            var row = $"{otherBuild ?? "this build"}, {data}: {operation.Label}";
            var result = $"{time.TotalSeconds:0.00} s, {time / write:0.00} of the write";
            if (otherBuild is null && operation.Target is { } target)
            {
                table.WriteRow(row, result, $"<= {target:0.0}", time / write <= target, time / write <= target);
            }
            else
            {
                table.WriteRow(row, result);
            }
        }
    }
}

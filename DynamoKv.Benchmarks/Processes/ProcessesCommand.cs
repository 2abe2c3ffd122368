namespace DynamoKv.Benchmarks.Processes;

/// <summary>Implements the "processes" command, which runs a chaos test on three local nodes.</summary>
internal static class ProcessesCommand
{
    /// <summary>Returns 0 if no violation is found, 1 if any is found, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        var (kills, clients, seed) = (200, 4, 1UL);
        for (var index = 1; index + 1 < arguments.Length; index += 2)
        {
            switch (arguments[index])
            {
                case "--kills" when int.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out kills): break;
                case "--clients" when int.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out clients): break;
                case "--seed" when ulong.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out seed): break;
                default:
                    await Console.Error.WriteLineAsync("Usage: processes [--kills <n>] [--clients <n>] [--seed <n>]");
                    return 2;
            }
        }

        var folder = Directory.CreateTempSubdirectory("dynamokv-storm-");
        try
        {
            using var cluster = await RealCluster.StartAsync(3, folder.FullName);
            var report = await new ProcessChaosRunner(cluster, seed).RunAsync(kills, clients);
            Console.WriteLine(report);
            return report.Workload.Problems.Count == 0 ? 0 : 1;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}

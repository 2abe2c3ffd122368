using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;

namespace DynamoKv.Benchmarks.Serving.Scaling;

/// <summary>
/// Compares the rate of a durable cluster with that of another build, and with that of as many nodes in smaller
/// clusters. All clusters stay up and take turns, so that every ratio comes from alternating rounds, and each node
/// compiles its code once.
/// </summary>
internal sealed class ScalingBenchmark(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp)
{
    public const string Name = "scaling";

    private static readonly TimeSpan MaxRecovery = TimeSpan.FromSeconds(15);

    public async Task RunAsync(string folder)
    {
        writer.WriteLine();
        writer.WriteLine($"Durable nodes, {(options.UsesTls ? "with" : "without")} TLS between them. "
            + "Rates and their ratios are medians, with their range. Speedup is this build's rate relative to the "
            + "row's. Commits and messages are per successful operation.");
        string[] settings = options.UsesTls ? [.. new NodeTlsFiles(Path.Combine(folder, "scaling-tls")).Settings] : [];
        var subjects = new List<ScalingSubject>();
        try
        {
            foreach (var layout in options.Layouts)
            {
                foreach (var build in (layout.IsSplit ? [] : options.OtherBuilds).Prepend<string?>(null))
                {
                    var data = Path.Combine(folder, $"scaling-{subjects.Count}");
                    subjects.Add(CreateSubject(build, layout, data, settings));
                    await subjects[^1].Group.StartAsync();
                }
            }

            await MeasureAsync(subjects);
        }
        finally
        {
            subjects.ForEach(subject => subject.Dispose());
        }
    }

    private static ScalingSubject CreateSubject(string? build, ScalingLayout layout, string folder, string[] settings)
    {
        var subject = new ScalingSubject(build ?? "this build", [.. Enumerable.Range(0, layout.Clusters).Select(
            index => RealCluster.Create(layout.Size, Path.Combine(folder, $"{index}"), settings))]);
        foreach (var node in subject.Group.Nodes)
        {
            node.AssemblyPath = Path.GetFullPath(build ?? RealNode.DefaultAssemblyPath);
        }

        return subject;
    }

    private async Task MeasureAsync(List<ScalingSubject> subjects)
    {
        var workloads = options.Select(ScalingWorkload.All, workload => workload.Name)
            .Select(one => one.PerNode is null ? one : one with { PerNode = options.ConnectionsPerNode ?? one.PerNode })
            .ToList();

        // The workloads share most of their code, so all warm-ups come first.
        foreach (var subject in subjects)
        {
            await WarmUpAsync(subject, [.. workloads.Where(subject.Runs)]);
        }

        foreach (var workload in workloads)
        {
            var all = await RunRoundsAsync(subjects.FindAll(subject => subject.Runs(workload)), workload);
            var load = workload.PerNode is { } count ? $"connections per node: {count}" : "one connection";
            writer.WriteLine();
            writer.WriteLine($"{workload.Name}, {load}");
            writer.WriteLine();
            writer.WriteLine(ScalingSeries.TableHeader);
            all.ForEach(series => writer.WriteLine(series.FormatRow(all)));
        }
    }

    // Workloads that send the same requests share one warm-up.
    private async Task WarmUpAsync(ScalingSubject subject, List<ScalingWorkload> workloads)
    {
        foreach (var load in workloads.Select(workload => workload.Load).Distinct())
        {
            await subject.PrepareAsync(load);
        }

        foreach (var workload in workloads.DistinctBy(one => (one.Load, one.SendThroughClientAsync)))
        {
            await warmUp.RunAsync(
                $"{subject.Layout} nodes of {subject.Build}", workload.Name, subject.Group.Nodes,
                duration => subject.RunRoundAsync(workload, duration));
        }
    }

    private async Task<List<ScalingSeries>> RunRoundsAsync(List<ScalingSubject> subjects, ScalingWorkload workload)
    {
        // The client opens its connections here, and the hints of earlier timeouts are delivered before the rounds.
        foreach (var one in subjects)
        {
            await one.RunRoundAsync(workload, options.RoundDuration / 4);
        }

        var before = await Task.WhenAll(
            subjects.Select(one => ClusterMetrics.WaitForHandoffAsync(one.Group, MaxRecovery)));
        var rounds = subjects.ToDictionary(one => one, _ => new List<LoadRoundResult>());
        for (var round = 0; round < options.Rounds; round++)
        {
            foreach (var one in PairedRounds.GetOrder(subjects, round))
            {
                rounds[one].Add(await one.RunRoundAsync(workload, options.RoundDuration));
            }
        }

        var all = new List<ScalingSeries>();
        foreach (var (one, start) in subjects.Zip(before))
        {
            var rise = (await ClusterMetrics.ScrapeAsync(one.Group)).Since(start);
            var messages = rise["dynamokv_transport_messages_total"] / 2; // The sender and the receiver both count one.
            all.Add(new ScalingSeries(
                one.Build, one.Layout, rounds[one], rise["dynamokv_commit_duration_seconds_count"], messages));
        }

        return all;
    }
}

using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Cli.Run;

/// <summary>A run without faults, which is the baseline of one or more <see cref="RunJob"/>s.</summary>
internal sealed record BaselineJob(ScenarioFile File, PreviewRunKey Key)
{
    /// <summary>Lists the baseline runs that the jobs need, each once.</summary>
    public static IEnumerable<BaselineJob> List(IEnumerable<RunJob> jobs) => jobs
        .GroupBy(job => (job.File.Name, job.Cell.Title))
        .SelectMany(cell => List(cell.First().Cell.File, cell.Select(job => job.Seed)))
        .DistinctBy(job => job.Key);

    /// <summary>Verifies that --baseline has an effect on at least one of the selected cells.</summary>
    public static void ValidateNeeded(IEnumerable<ScenarioFile> scenarios, string? cell)
    {
        var jobs = RunJobs.FromScenarios(scenarios.Select(file => file with { Repeat = 1 }), cell);
        if (jobs.All(job => BaselinePlan.Create(job.Cell.File) == BaselinePlan.None))
        {
            throw new SettingException(
                "Option --baseline needs a scenario with both a workload and faults, because it runs the workload "
                + "again without the faults. Remove --baseline.");
        }
    }

    public BaselineRecord Execute(Action<TimeSpan>? onAdvanced, CancellationToken cancellationToken)
    {
        using var runner = ScenarioRunner.CreateMeasured(File, Key.Seed);
        var run = SweepCellRunner.Run(runner, onAdvanced, cancellationToken).Metrics;
        return new BaselineRecord(Key.Setup, Key.Seed, run.Impact!, run.Timeline! with { Intervals = [] });
    }

    private static IEnumerable<BaselineJob> List(ScenarioFile cell, IEnumerable<ulong> seeds)
    {
        if (BaselinePlan.Create(cell).File is not { } file)
        {
            return [];
        }

        var setup = PreviewRunKey.HashSetup(file);
        return seeds.Select(seed => new BaselineJob(file, new PreviewRunKey(setup, seed)));
    }
}

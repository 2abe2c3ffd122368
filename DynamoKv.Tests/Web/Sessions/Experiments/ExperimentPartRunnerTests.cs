// Tests running the parts of an experiment in parallel.
using System.Collections.Concurrent;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.Sessions.Experiments;

public sealed class ExperimentPartRunnerTests
{
    private static readonly ExperimentPart[] Parts = [.. Enumerable.Range(0, 50).Select(number => new ExperimentPart(number, "", 1, 1))];

    [Fact]
    public async Task Each_part_runs_once_on_a_low_priority_thread()
    {
        static int ReadNiceValue() => OperatingSystem.IsLinux()
            ? int.Parse(
                File.ReadAllText("/proc/thread-self/stat").Split(") ")[^1].Split(' ')[16], CultureInfo.InvariantCulture)
            : ThreadPriority.Normal - Thread.CurrentThread.Priority;
        var (before, done, niceValues) = (ReadNiceValue(), new ConcurrentBag<int>(), new ConcurrentBag<int>());
        var experiment = new StubExperiment(part =>
        {
            niceValues.Add(ReadNiceValue());
            return $"{part.Number}";
        });

        await ExperimentPartRunner.RunAsync(
            experiment, Parts, 3,
            (part, line) => done.Add(int.Parse(line, System.Globalization.CultureInfo.InvariantCulture)),
            TestContext.Current.CancellationToken);

        Assert.Equal(Enumerable.Range(0, 50), done.Order());
        Assert.All(niceValues, nice => Assert.InRange(nice, Math.Min(19, before + 1), 19));
    }

    [Fact]
    public async Task Cancellation_throws_after_reporting_the_completed_parts()
    {
        using var stop = new CancellationTokenSource();
        var done = new ConcurrentBag<int>();
        var experiment = new StubExperiment(part =>
        {
            if (part.Number == 10)
            {
                stop.Cancel();
            }

            return "";
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => ExperimentPartRunner.RunAsync(experiment, Parts, 1, (part, _) => done.Add(part.Number), stop.Token));

        Assert.Equal(Enumerable.Range(0, 11), done.Order());
    }

    [Fact]
    public async Task Exception_in_one_part_propagates_to_the_caller()
    {
        var failed = await Assert.ThrowsAsync<InvalidOperationException>(() => ExperimentPartRunner.RunAsync(
            new StubExperiment(part => part.Number == 3
                ? throw new InvalidOperationException("broken")
                : ""), Parts, 2, (_, _) => { }, TestContext.Current.CancellationToken));

        Assert.Equal("broken", failed.Message);
    }

    [Fact]
    public void Remaining_time_is_estimated_from_the_current_session_only()
    {
        var rate = new ExperimentRunProgress(60, 100, 20, TimeSpan.FromSeconds(10));

        Assert.Equal((0.6, 2.0, 20.0), (rate.CompletedFraction, rate.PartsPerSecond!.Value, rate.TimeRemaining!.Value.TotalSeconds));
        Assert.Null(new ExperimentRunProgress(40, 100, 0, TimeSpan.FromSeconds(10)).TimeRemaining);
    }

    private sealed class StubExperiment(Func<ExperimentPart, string> run) : IExperiment
    {
        public string Name => "counting";

        public string Title => "";

        public string Claim => "";

        public string Source => "";

        public ImmutableArray<ExperimentPart> Parts => [.. ExperimentPartRunnerTests.Parts];

        public string Run(ExperimentPart part, CancellationToken stop) => run(part);

        public ExperimentReport Conclude(IReadOnlyDictionary<int, string> results) =>
            new() { Rows = [], Seeds = "1", Done = results.Count, Parts = Parts.Length };
    }
}

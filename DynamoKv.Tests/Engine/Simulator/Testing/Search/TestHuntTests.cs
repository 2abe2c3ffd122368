using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests whole hunts, with a stopped clock and without environment variables.</summary>
public sealed class TestHuntTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private SimulateOptions Options => new() { Runs = 300, OutputFolder = _folder.Path };

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Union_cart_passes_and_the_report_counts_every_kind_of_fault()
    {
        var report = await HuntAsync(HuntedPrograms.UnionCart, Options with { Runs = 120 });

        Assert.Equal(120, report.Runs);
        Assert.True(report.Requests > 300);
        Assert.Equal(
            ["crash", "delayed request", "dropped request", "link", "lost response", "partition", "pause", "slow"],
            report.Faults.Keys);
        Assert.StartsWith("No failure found in 120 runs with ", report.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cluster: { profile: plain }", "Protocol: as in the paper.")]
    [InlineData(null, "Protocol: as real nodes.")]
    public async Task Reports_and_failures_name_the_protocol(string? scenario, string sentence)
    {
        var options = Options with { Runs = 2, Scenario = scenario };

        var report = await HuntAsync(HuntedPrograms.UnionCart, options);
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => HuntAsync(HuntedPrograms.FirstSiblingCart, options));

        Assert.Contains(sentence, report.ToString(), StringComparison.Ordinal);
        Assert.Contains(sentence, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hunt_section_limits_the_node_faults()
    {
        var report = await HuntAsync(
            HuntedPrograms.UnionCart, Options with { Runs = 20, Scenario = "hunt: { faults: [pause] }" });

        Assert.Equal(["pause"], report.Faults.Keys.Intersect(["crash", "link", "partition", "pause"]));
    }

    [Fact]
    public async Task First_sibling_merge_fails_with_no_fault_at_all()
    {
        var failure = await FailAsync(HuntedPrograms.FirstSiblingCart);

        Assert.Equal((1, 0), (failure.Run, failure.FaultCount));
        Assert.Contains("It fails with no fault at all.", failure.Message, StringComparison.Ordinal);
        Assert.Contains(failure.InnerException!.Message, failure.Message, StringComparison.Ordinal);
        Assert.Contains("ann writes [\"milk\"] to 'cart'", failure.Story, StringComparison.Ordinal);
        Assert.Contains("gets 2 siblings", failure.Story, StringComparison.Ordinal);
        Assert.InRange(failure.Story.Split('\n').Length, 5, 7);
    }

    [Fact]
    public async Task Retried_counter_shrinks_to_one_fault_and_its_printed_case_replays()
    {
        var failure = await FailAsync(HuntedPrograms.RetriedCounter);
        var replayed = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Simulate.ReplayAsync(failure.Case, HuntedPrograms.RetriedCounter, _folder.Path));

        Assert.Equal(1, failure.FaultCount);
        Assert.Contains("ann writes 2 to 'visits'", failure.Story, StringComparison.Ordinal);
        Assert.InRange(failure.Story.Split('\n').Length, 5, 10);
        Assert.Contains($"Simulate.ReplayAsync(\"{failure.Case}\", test);", failure.Message, StringComparison.Ordinal);
        Assert.Equal(failure.Story, replayed.Story);
        Assert.DoesNotContain(
            "non-text", await File.ReadAllTextAsync(failure.ReplayPath!, TestContext.Current.CancellationToken));
        await Simulate.ReplayAsync(failure.Case, HuntedPrograms.UnionCart, _folder.Path);
    }

    [Fact]
    public async Task A_case_printed_by_a_released_version_replays_the_same_run()
    {
        const string Case = "v1.WYLGZGNkTszLY2JkECxOTU2xUjC2NDE0MTMzMjbkAgA"; // From commit 3fc690d13.

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Simulate.ReplayAsync(Case, HuntedPrograms.RetriedCounter, _folder.Path));

        Assert.Equal(1, failure.FaultCount);
        Assert.Matches(@"0\.002 s +ann writes 1 to 'visits' via D, but the network loses the response", failure.Story);
        Assert.Matches(@"0\.108 s +ann writes 2 to 'visits' via A", failure.Story);
        Assert.Matches(@"1\.390 s +ann reads 'visits' via B and gets 2", failure.Story);
    }

    [Slow]
    [Fact]
    public async Task Concurrent_hunts_report_the_same_failure()
    {
        var failures = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => FailAsync(HuntedPrograms.RetriedCounter)));

        Assert.Single(failures.Select(failure => failure.Message).Distinct());
    }

    [Fact]
    public async Task Uncaught_unavailability_is_a_failure_with_advice()
    {
        var failure = await FailAsync(
            world => world.Client("ann", options => options.Retry.MaxAttempts = 1).GetAsync("cart"));

        Assert.IsType<DynamoKvException>(failure.InnerException);
        Assert.Equal(1, failure.FaultCount);
        Assert.Contains("must handle unavailability", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_real_timer_behind_a_simulated_timeout_is_misuse()
    {
        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => HuntAsync(async world =>
        {
            using var realTimer = new PeriodicTimer(TimeSpan.FromHours(1));
            await realTimer.WaitForNextTickAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(1), world.Time);
        }));

        Assert.StartsWith("TimeoutException: ", misuse.Message, StringComparison.Ordinal);
        Assert.Contains("it started a real timer", misuse.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task State_that_outlives_a_run_is_misuse()
    {
        var runs = 0;

        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(
            () => HuntAsync(_ => ++runs < 3 ? Task.CompletedTask : throw new InvalidOperationException("Too many.")));

        Assert.Contains("run 1, which had passed, failed", misuse.Message, StringComparison.Ordinal);
        Assert.Contains("static field", misuse.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public async Task Failure_that_does_not_replay_is_misuse(int failingRun)
    {
        var runs = 0;

        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => HuntAsync(
            _ => ++runs == failingRun ? throw new InvalidOperationException("Only once.") : Task.CompletedTask));

        Assert.StartsWith("InvalidOperationException: Only once.", misuse.Message, StringComparison.Ordinal);
        Assert.Contains("it passed when the run was repeated", misuse.Message, StringComparison.Ordinal);
        Assert.Equal("Only once.", misuse.InnerException!.Message);
    }

    [Fact]
    public async Task Escape_that_only_a_replay_detects_is_reported_as_an_escape()
    {
        var runs = 0;

        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => Create(world =>
        {
            if (++runs > 1)
            {
                var thread = new Thread(() => world.Random.Next());
                thread.Start();
                thread.Join();
            }

            throw new InvalidOperationException("Always.");
        }).RunOnceAsync());

        Assert.StartsWith(
            "InvalidOperationException: Always.\n\nThe test escaped", misuse.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Deadlock_is_misuse() => await Assert.ThrowsAsync<SimulationMisuseException>(
        () => HuntAsync(_ => new TaskCompletionSource().Task));

    [Fact]
    public async Task Failure_that_replays_with_other_data_says_so()
    {
        var failure = await FailAsync(async world =>
        {
            var client = world.Client("ann");
            await client.PutAsync((await client.GetAsync("id")).Context, Guid.NewGuid().ToString());
            throw new InvalidOperationException("Always.");
        });

        Assert.Contains("Every replay failed, but the requests differed.", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Single_run_reports_the_faults_that_the_test_injected()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Create(async world =>
        {
            world.Faults.Crash("B");
            await world.DelayAsync(TimeSpan.FromSeconds(1));
            throw new InvalidOperationException("Always.");
        }).RunOnceAsync());

        Assert.Contains("only the faults that it injects itself", failure.Message, StringComparison.Ordinal);
        Assert.Contains("B crashes", failure.Story, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Replay_page_shows_the_failure_and_the_story_as_text()
    {
        var failure = await FailAsync(async world =>
        {
            var client = world.Client("ann");
            await client.PutAsync((await client.GetAsync("<b>")).Context, "</script>");
            world.Note("one\n\u001b[2Jtwo");
            throw new InvalidOperationException("<img>");
        });
        var page = await File.ReadAllTextAsync(failure.ReplayPath!, TestContext.Current.CancellationToken);

        Assert.Contains(failure.ReplayPath!, failure.Message, StringComparison.Ordinal);
        Assert.Contains("InvalidOperationException: &lt;img&gt;", page, StringComparison.Ordinal);
        Assert.Contains("ann writes &lt;/script&gt; to &#39;&lt;b&gt;&#39;", page, StringComparison.Ordinal);
        Assert.Equal(2, page.Split("</script>").Length);
        Assert.DoesNotContain('\u001b', failure.Story);
    }

    [Fact]
    public async Task Unwritable_folder_does_not_hide_the_failure()
    {
        var file = Path.Combine(_folder.Path, "file");
        await File.WriteAllTextAsync(file, "", TestContext.Current.CancellationToken);

        var failure = await FailAsync(HuntedPrograms.FirstSiblingCart, Options with { OutputFolder = file });

        Assert.Null(failure.ReplayPath);
        Assert.Contains("The replay page could not be written", failure.Message, StringComparison.Ordinal);
        Assert.Contains(failure.Story, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Long_story_is_abbreviated_but_keeps_its_faults_and_its_end()
    {
        var failure = await FailAsync(async world =>
        {
            for (var step = 1; step <= 200; step++)
            {
                world.Note($"step {step} {new string('x', 1_000)}");
                await world.DelayAsync(TimeSpan.FromMilliseconds(1));
                if (step == 100)
                {
                    world.Faults.Crash("B");
                }
            }

            throw new InvalidOperationException("Always.");
        });
        var lines = failure.Story.Split('\n');

        Assert.InRange(lines.Length, 24, 26);
        Assert.All(lines, line => Assert.InRange(line.Length, 1, 240));
        Assert.Contains("lines omitted", failure.Story, StringComparison.Ordinal);
        Assert.Contains("B crashes", failure.Story, StringComparison.Ordinal);
        Assert.Contains("step 200", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cancellation_stops_the_hunt_after_the_current_run()
    {
        using var source = new CancellationTokenSource();
        var runs = 0;

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => HuntAsync(
            _ =>
            {
                runs++;
                source.Cancel();
                return Task.CompletedTask;
            },
            Options with { CancellationToken = source.Token }));

        Assert.Equal(1, runs);
    }

    private TestHunt Create(Func<SimulatedWorld, Task> test, SimulateOptions? options = null) =>
        new(options ?? Options, test, new TestProcess(new ManualTimeProvider(), _ => null, () => false));

    private Task<HuntReport> HuntAsync(Func<SimulatedWorld, Task> test, SimulateOptions? options = null) =>
        Create(test, options).HuntAsync();

    private Task<SimulationFailedException> FailAsync(
        Func<SimulatedWorld, Task> test, SimulateOptions? options = null) =>
        Assert.ThrowsAsync<SimulationFailedException>(() => HuntAsync(test, options));
}

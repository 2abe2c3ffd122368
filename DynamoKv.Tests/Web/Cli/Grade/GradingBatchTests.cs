using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Grade;

namespace DynamoKv.Tests.Cli.Grade;

/// <summary>Tests how a batch handles a submission that hangs, fails or is interrupted.</summary>
public sealed class GradingBatchTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly TemporaryFolder _folder = new();
    private readonly ManualTimeProvider _time = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Limit("Time to grade one submission")]
    public async Task A_submission_that_ignores_cancellation_stops_at_the_time_limit()
    {
        var rows = await RunAsync(
            () =>
            {
                _time.Advance(Limit);
                return new TaskCompletionSource<SubmissionGrade>().Task;
            },
            TestContext.Current.CancellationToken);

        Assert.Equal([true, false, true], rows.Select(row => row.IsSolved));
        Assert.Contains("did not finish within 30s", rows[1].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exception_affects_only_its_own_row()
    {
        var rows = await RunAsync(
            () => throw new OverflowException("Too late."), TestContext.Current.CancellationToken);

        Assert.Equal([true, false, true], rows.Select(row => row.IsSolved));
        Assert.EndsWith("Too late.", rows[1].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replay_that_fails_does_not_change_the_grade()
    {
        var replay = new GradedReplay("", new(), _ => throw new GradingException("Too long."));
        var grade = new SubmissionGrade(IsSolved: true, 1, "Solved.") { Replays = [replay] };

        var rows = await RunAsync(() => Task.FromResult(grade), TestContext.Current.CancellationToken);

        Assert.Equal((1, "Solved. The replay is missing: Too long."), (rows[1].Points, rows[1].Reason));
    }

    [Fact]
    public async Task An_interruption_keeps_only_the_finished_rows()
    {
        using var stop = new CancellationTokenSource();

        var rows = await RunAsync(
            async () =>
            {
                await stop.CancelAsync();
                throw new OperationCanceledException(stop.Token);
            },
            stop.Token);

        Assert.Equal("a", Assert.Single(rows).Student);
    }

    [Fact]
    public async Task Files_with_the_same_name_in_several_subfolders_belong_to_different_students()
    {
        string[] names = ["ann/stale.yaml", "bob/stale.yaml", "cem.yaml", "late/cem.yaml"];
        var batch = new GradingBatch(new FakeGrader(null!), new GradeFolder(_folder.Path), new(Limit, _time));

        var rows = await batch.RunAsync(
            [.. names.Select(name => new SubmissionFile(name, name, "Unreadable."))], parallelism: 1,
            TestContext.Current.CancellationToken);

        Assert.Equal(["ann/stale", "bob/stale", "cem", "cem"], rows.Select(row => row.Student));
    }

    private Task<GradeRow[]> RunAsync(Func<Task<SubmissionGrade>> gradeSecond, CancellationToken cancellationToken)
    {
        SubmissionFile[] files =
            [.. "abc".Select(name => new SubmissionFile($"{name}", Path.Join(_folder.Path, $"{name}")))];
        Array.ForEach(files, file => File.WriteAllText(file.FullPath, file.Name));
        var batch = new GradingBatch(new FakeGrader(gradeSecond), new GradeFolder(_folder.Path), new(Limit, _time));
        return batch.RunAsync(files, parallelism: 1, cancellationToken);
    }

    private sealed class FakeGrader(Func<Task<SubmissionGrade>> gradeSecond) : ISubmissionGrader
    {
        public decimal MaxPoints => 1;

        public ImmutableArray<string> ItemIds => [];

        public ImmutableArray<string> Notes => [];

        public Task<SubmissionGrade> GradeAsync(byte[] content, CancellationToken cancellationToken) =>
            content is [(byte)'b'] ? gradeSecond() : Task.FromResult(new SubmissionGrade(IsSolved: true, 1, "Solved."));
    }
}

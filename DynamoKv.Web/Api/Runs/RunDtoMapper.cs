using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api.Runs;

/// <summary>Converts runs and their verdicts to response DTOs.</summary>
internal static class RunDtoMapper
{
    public static string GetRunUrl(HttpRequest request, string run) => request.ToPublicPath($"/api/v1/runs/{run}");

    public static RunsAnswer BuildRunList(HttpRequest request, IRunRegistry runs)
    {
        var open = runs.All;
        var openStoredIds = open.Select(session => session.ArchiveStatus.ArchiveId).ToHashSet();
        var stored = (runs.StoredRuns?.All ?? []).Where(run => !openStoredIds.Contains(run.Id));
        return new RunsAnswer(
            [.. open.Select(run => ToDto(request, run))], [.. stored.Select(run => ToDto(request, run))]);
    }

    public static RunAnswer ToDto(HttpRequest request, IRunInfo session)
    {
        var playback = session.Current.Playback;
        return new RunAnswer(
            session.Name, session.Title, session.Seed, GetRunUrl(request, session.Name),
            playback.IsPaused, playback.IsAdvancing, playback.IsBehind, playback.Speed,
            ApiDtoMapper.ToSeconds(playback.Now), playback.LastEvent, playback.StopReason,
            session.ArchiveStatus.ArchiveId is { } id ? RunArchiveService.FormatRunName(id) : null,
            session.ArchiveStatus.Error, session.EndTime is { } end ? ApiDtoMapper.ToSeconds(end) : null,
            session.ReplacementReason, RunClock.GetSkippedSeconds(playback));
    }

    public static StoredRunAnswer ToDto(HttpRequest request, StoredRun run)
    {
        var name = RunArchiveService.FormatRunName(run.Id);
        return new StoredRunAnswer(
            name, run.Title, run.Seed, GetRunUrl(request, name), run.Engine, ToUnixSeconds(run.BegunAt),
            ToUnixSeconds(run.KeptAt), ApiDtoMapper.ToSeconds(run.Now), run.Events, run.Recorded, run.Interventions,
            run.LogHash,
            run.Parent is { } parent ? RunArchiveService.FormatRunName(parent) : null, run.ForkEvent, run.IsOver, run.StoppedBecause, AreVerdictsAsExpected(run.Verdicts), run.Bytes);
    }

    public static VerdictsAnswer BuildVerdictsResponse(string run, bool isOver, IReadOnlyList<AssertionVerdict> verdicts, RunMetrics? metrics) => new(
        run, isOver, AreVerdictsAsExpected(verdicts),
        [.. verdicts.Select(verdict => new VerdictInfo(
            verdict.Id, verdict.Kind, verdict.Expected.ToString().ToLowerInvariant(),
            verdict.Outcome.ToString().ToLowerInvariant(), verdict.IsAsExpected, verdict.Sentence, [.. verdict.Lines],
            verdict.Measured?.Metric, verdict.Measured?.Value, verdict.Measured?.Low, verdict.Measured?.High))],
        metrics);

    /// <summary>Returns null if there are no assertions or the result is undetermined.</summary>
    private static bool? AreVerdictsAsExpected(IReadOnlyCollection<AssertionVerdict> verdicts) =>
        verdicts.Any(verdict => verdict.IsAsExpected == false) ? false
        : verdicts.Count == 0 || verdicts.Any(verdict => verdict.IsAsExpected is null) ? null
        : true;

    private static double ToUnixSeconds(DateTimeOffset time) => time.ToUnixTimeMilliseconds() / 1000.0;
}

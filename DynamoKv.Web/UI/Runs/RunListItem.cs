using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Runs;

/// <summary>A row on the Runs page, for either an open run or an archived run.</summary>
/// <param name="Name">The run's identifier, such as "run-2" or "stored-17".</param>
/// <param name="Seed">The seed, or a dash if the run has none.</param>
/// <param name="Quorum">N/R/W, or a dash if an earlier version archived the run without it.</param>
/// <param name="Verdict">The combined outcome of all assertions, or null if the run has no assertions.</param>
/// <param name="SavedAt">The time of the last save, or null if the run was never saved.</param>
/// <param name="ArchiveId">The archive ID, or null if the run is not archived.</param>
/// <param name="StatusText">The status of an open run, or a description of how an archived run will open.</param>
public sealed record RunListItem(
    string Name, string Title, string Seed, string Quorum, VerdictOutcome? Verdict, long EventCount, DateTimeOffset? SavedAt, long? ArchiveId, string StatusText, bool IsOpen)
{
    private const string Placeholder = "–";

    /// <summary>False for the shared main run, which cannot be deleted.</summary>
    public bool CanDelete => Name != RunRegistry.MainName;

    /// <summary>False for the recording of a real run, which the server never stores.</summary>
    public bool CanBeSaved { get; init; } = true;

    /// <param name="archived">The run's latest archived state, or null if it was never saved.</param>
    public static RunListItem From(IClusterSession session, StoredRun? archived)
    {
        var hasAssertions = session.Scenario?.Assertions.Length > 0;
        var isInconclusive =
            RecordedSession.FindRecording(session)?.Record is { Real.IsValid: false, AsExpected: not false };
        return new RunListItem(
            session.Name, session.Title, session.Seed is { } seed ? TextTemplate.Format("{0}", seed) : Placeholder, Format(session.Options.Quorum),
            isInconclusive ? VerdictOutcome.Unknown
            : CombineVerdicts(session.Verdicts.IsEmpty && archived is not null ? archived.Verdicts : session.Verdicts, hasAssertions),
            session.LastEvent, archived?.KeptAt, session.ArchiveStatus.ArchiveId, FormatStatus(session), IsOpen: true)
        {
            CanBeSaved = RecordedSession.FindRecording(session) is null,
        };
    }

    public static RunListItem From(StoredRun run)
    {
        return new RunListItem(
            RunArchiveService.FormatRunName(run.Id), run.Title, TextTemplate.Format("{0}", run.Seed), run.Quorum is { } quorum ? Format(quorum) : Placeholder,
            CombineVerdicts(run.Verdicts, run.Assertions is null or > 0), run.Events, run.KeptAt, run.Id, FormatStatus(run), IsOpen: false);
    }

    public static string Format(VerdictOutcome? verdict) => verdict switch
    {
        VerdictOutcome.Pass => "✓ " + RunsText.Pass,
        VerdictOutcome.Fail => "✗ " + RunsText.Fail,
        VerdictOutcome.Unknown => "? " + RunsText.Unknown,
        _ => "– " + RunsText.NothingAsserted,
    };

    private static string Format(Quorum quorum) => TextTemplate.Format("{0}/{1}/{2}", quorum.N, quorum.R, quorum.W);

    private static VerdictOutcome? CombineVerdicts(IReadOnlyCollection<AssertionVerdict> verdicts, bool hasAssertions) =>
        verdicts.Any(verdict => verdict.IsAsExpected == false) ? VerdictOutcome.Fail
        : verdicts.Count > 0 && verdicts.All(verdict => verdict.IsAsExpected == true) ? VerdictOutcome.Pass
        : hasAssertions ? VerdictOutcome.Unknown
        : null;

    private static string FormatStatus(IClusterSession session) => session switch
    {
        _ when RecordedSession.FindRecording(session) is not null => RecordingText.Status,
        { Controls: null } => RunsText.Recorded,
        { Current.Playback.IsAdvancing: true } => RunsText.Running,
        { EndTime: { } end } when session.Now >= end => RunsText.Finished,
        _ => RunsText.Idle,
    };

    // The scenario is parsed only when the run is opened, so that listing runs stays cheap.
    private static string FormatStatus(StoredRun run)
    {
        var opening = run.Engine == RunArchiveService.EngineVersion ? RunsText.ReplayOnOpen : TextTemplate.Format(RunsText.OtherEngine, run.Engine);
        return run.Recorded < run.Events ? TextTemplate.Format("{0}. {1}", opening, TextTemplate.Format(RunsText.RecordingTruncated, run.Recorded)) : opening;
    }
}

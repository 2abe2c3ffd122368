using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>A row on the Runs page, for either an open run or an archived run.</summary>
/// <param name="Name">The run's identifier, such as "run-2" or "stored-17".</param>
/// <param name="Title">The name of the scenario, until <see cref="RunTitles"/> replaces it.</param>
/// <param name="Facts">The seed and the length that tell runs of one scenario apart.</param>
/// <param name="Verdict">The combined outcome of all assertions, or null if the run has no assertions.</param>
/// <param name="SavedAt">The time of the last save, or null if the run was never saved.</param>
/// <param name="ArchiveId">The archive ID, or null if the run is not archived.</param>
/// <param name="StatusText">The status of an open run, or a description of how an archived run will open.</param>
public sealed record RunListItem(
    string Name, string Title, string Facts, VerdictOutcome? Verdict, DateTimeOffset? SavedAt, long? ArchiveId,
    string StatusText, bool IsOpen)
{
    /// <summary>N, R and W, or null if they are unknown or the facts state them.</summary>
    public Quorum? Quorum { get; init; }

    /// <summary>The members that the run has reached, or null if they are unknown.</summary>
    public IReadOnlyList<NodeId>? Members { get; init; }

    /// <summary>The names by which messages and links refer to the run.</summary>
    public string Names { get; init; } = Name;

    /// <summary>Why the user may not reopen or delete the run, or null if the user may.</summary>
    public string? ChangeDeniedReason { get; init; }

    public string Description =>
        Quorum is { } quorum ? $"{FormatQuorum(quorum)} · {Facts} · {Names}" : $"{Facts} · {Names}";

    /// <summary>Identifies the row in the accessible names of its controls.</summary>
    public string Label => $"{Title} ({Description})";

    /// <summary>False for the shared main run, which cannot be deleted.</summary>
    public bool CanDelete => Name != RunRegistry.MainName;

    /// <summary>False for the recording of a real run, which the server never stores.</summary>
    public bool CanBeSaved { get; init; } = true;

    /// <param name="archived">The run's latest archived state, or null if it was never saved.</param>
    public static RunListItem From(IClusterSession session, StoredRun? archived)
    {
        var hasAssertions = session.Scenario?.Assertions.Length > 0;
        var placement = session.PlacementAt(long.MaxValue);
        var recorded = session is RecordedSession or RestoringRun ? archived : null; // Their logs may be incomplete.
        var isInconclusive =
            RecordedSession.FindRecording(session)?.Record is { Real.IsValid: false, AsExpected: not false };
        return new RunListItem(
            session.Name, session.Title, Describe(session.Seed, session.LastEvent, archived),
            isInconclusive ? VerdictOutcome.Unknown
            : CombineVerdicts(session.Verdicts.IsEmpty && archived is not null ? archived.Verdicts : session.Verdicts, hasAssertions),
            archived?.KeptAt, session.ArchiveStatus.ArchiveId, FormatStatus(session), IsOpen: true)
        {
            Quorum = recorded?.LatestQuorum ?? recorded?.Quorum ?? placement.Quorum,
            Members = recorded is null
                ? [.. placement.Current.Members.Select(member => member.Id)]
                : recorded.LatestMembers,
            CanBeSaved = RecordedSession.FindRecording(session) is null,
        };
    }

    public static RunListItem From(StoredRun run)
    {
        return new RunListItem(
            RunArchiveService.FormatRunName(run.Id), run.Title, Describe(run.Seed, run.Events, run),
            CombineVerdicts(run.Verdicts, run.Assertions is null or > 0), run.KeptAt, run.Id, FormatStatus(run), IsOpen: false)
        {
            Quorum = run.LatestQuorum ?? run.Quorum,
            Members = run.LatestMembers,
            Names = run.Name is null
                ? RunArchiveService.FormatRunName(run.Id)
                : TextTemplate.Format(RunsText.FormerName, RunArchiveService.FormatRunName(run.Id), run.Name),
        };
    }

    public static string Format(VerdictOutcome? verdict) => verdict switch
    {
        VerdictOutcome.Pass => "✓ " + RunsText.Pass,
        VerdictOutcome.Fail => "✗ " + RunsText.Fail,
        VerdictOutcome.Unknown => "? " + RunsText.Unknown,
        _ => "",
    };

    public static string FormatQuorum(Quorum quorum) =>
        TextTemplate.Format("N = {0}, R = {1}, W = {2}", quorum.N, quorum.R, quorum.W);

    private static string Describe(ulong? seed, long events, StoredRun? archived)
    {
        string?[] facts =
        [
            seed is null ? null : TextTemplate.Format(RunPageText.Seed, seed),
            TextTemplate.Format(RunsText.EventCount, events),
            archived?.ForkEvent is { } fork ? TextTemplate.Format(RunsText.ForkedAt, fork) : null,
        ];
        return string.Join(" · ", facts.OfType<string>());
    }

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

    private static string FormatStatus(StoredRun run)
    {
        var opening = run.Engine == RunArchiveService.EngineVersion ? RunsText.ReplayOnOpen : TextTemplate.Format(RunsText.OtherEngine, run.Engine);
        return run.Recorded < run.Events ? TextTemplate.Format("{0}. {1}", opening, TextTemplate.Format(RunsText.RecordingTruncated, run.Recorded)) : opening;
    }
}

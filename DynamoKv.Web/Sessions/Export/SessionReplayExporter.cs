using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Export;

/// <summary>Exports an open simulated or recorded run as a self-contained HTML replay.</summary>
internal sealed class SessionReplayExporter : IReplayPageRenderer
{
    public string Render(IReadOnlyRun session)
    {
        var outcome = session.EvaluateOutcome() ?? throw new SimulationRequiredException("Replays are available only for simulated runs, not for a real cluster.");
        var record = RecordedSession.FindRecording(session)?.Record
            ?? RunRecord.FromOutcome(session.Title, "", outcome);
        return ReplayHtmlRenderer.Render(
            record, session.Scenario?.Summary ?? "", [.. session.Current.Head.Nodes.Keys],
            session.ReadLog(1, ReplayHtmlRenderer.MaxEvents), outcome);
    }
}

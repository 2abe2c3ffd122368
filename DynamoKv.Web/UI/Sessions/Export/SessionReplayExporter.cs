using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.UI.Sessions.Export;

/// <summary>Exports an open simulated run as a self-contained HTML replay.</summary>
internal sealed class SessionReplayExporter : IReplayPageRenderer
{
    public string Render(IReadOnlyRun session)
    {
        var outcome = session.EvaluateOutcome() ?? throw new SimulationRequiredException("Replays are available only for simulated runs, not for a real cluster.");
        return ReplayHtmlRenderer.Render(
            RunRecord.FromOutcome(session.Title, "", outcome), session.Scenario?.Summary ?? "", [.. session.Current.Head.Nodes.Keys], session.ReadLog(1, ReplayHtmlRenderer.MaxEvents), outcome);
    }
}

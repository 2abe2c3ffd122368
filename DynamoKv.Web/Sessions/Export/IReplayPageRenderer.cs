namespace DynamoKv.Web.Sessions.Export;

/// <summary>Exports a run as a self-contained HTML page that works offline.</summary>
public interface IReplayPageRenderer
{
    /// <summary>Returns the HTML of a page that replays the run up to its latest event.</summary>
    string Render(IReadOnlyRun session);
}

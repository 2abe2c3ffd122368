namespace DynamoKv.Web.Components.Viewing;

/// <summary>
/// How a cluster is, in one sentence, and who is not filled yet. Worked out again when a member has changed,
/// not at every repaint: it goes through the whole ring.
/// </summary>
public sealed class HealthLine
{
    private string _sentence = "";
    private (object? Nodes, Placement? Placement) _of;

    /// <summary>The sentence for what is seen of a cluster.</summary>
    public string Of(IClusterSession session, ViewerState state)
    {
        ArgumentNullException.ThrowIfNull(session);
        ArgumentNullException.ThrowIfNull(state);
        var of = ((object?)state.Snapshot.Nodes, session.PlacementAt(state.Cursor));
        if (_of != of)
        {
            _of = of;
            _sentence = ClusterHealth.Of(state.Snapshot, of.Item2, session.Options.Quorum);
        }

        var filling = state.Snapshot.Nodes.Keys.Select(session.Inspect).OfType<NodeSnapshot>().Select(HealthSentence.Filling).OfType<string>();
        return session.Mode == SessionMode.Live ? string.Join(' ', filling.Prepend(_sentence)) : _sentence;
    }
}

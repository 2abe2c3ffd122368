namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>How a state appears in cells of each size, so that color is never the only signal.</summary>
/// <param name="Name">The state's name in sentences and tables.</param>
/// <param name="Word">The text of a wide cell.</param>
/// <param name="Symbol">The text of a narrow cell.</param>
/// <param name="BarWidth">The fraction that is filled in a cell that is too small for text.</param>
internal sealed record GossipLook(string Name, string Word, string Symbol, double BarWidth, string CssClass)
{
    public static GossipLook For(GossipState state) => state switch
    {
        GossipState.Up => new(GossipText.Up, GossipText.Up, "✓", 0, "ink-good"),
        GossipState.Down => new(GossipText.Down, "✕ " + GossipText.Down, "✕", 1, "ink-bad"),
        GossipState.Suspected => new(GossipText.Suspected, GossipText.Suspect, "!", 0.6, "gossip-suspected"),
        GossipState.Joining => new(GossipText.Joining, GossipText.Joining, "+", 0.4, "gossip-changing"),
        GossipState.Leaving => new(GossipText.Leaving, GossipText.Leaving, "−", 0.2, "gossip-changing"),
        GossipState.Removed => new(GossipText.Removed, GossipText.Removed, "/", 0.1, "ink-quiet"),
        GossipState.Unknown => new(GossipText.NotYetKnown, GossipText.Unknown, "?", 0, "ink-quiet gossip-unknown"),
        _ => throw new ArgumentOutOfRangeException(nameof(state), state, "A node's own cell is not drawn."),
    };
}

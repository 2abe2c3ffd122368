namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>The way that messages take from one card to another. Nodes are identified by their index.</summary>
/// <param name="LabelAt">The fraction of the way at which a value has room, or null if it has none.</param>
internal sealed record MessageRoute(int Sender, int Receiver, Curve Curve, double? LabelAt)
{
    /// <summary>The fraction of the way at which a partition stops a message, or null if none does.</summary>
    public double? WallAt { get; init; }
}

namespace DynamoKv.Web.UI.Views;

/// <summary>The Lab views. Each numeric value is the digit key that shows the view.</summary>
public enum ViewKind
{
    Ring = 1,

    /// <summary>The space-time diagram.</summary>
    Flow = 2,

    Versions = 3,

    Merkle = 4,

    /// <summary>The stored values and internal state of the nodes.</summary>
    State = 5,

    Log = 6,

    Plots = 7,

    Topology = 8,

    /// <summary>How each node sees the other nodes.</summary>
    Gossip = 9,
}

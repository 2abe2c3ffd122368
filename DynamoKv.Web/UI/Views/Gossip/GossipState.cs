namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>How one node sees another, from the least to the most alarming state.</summary>
internal enum GossipState
{
    /// <summary>The observer and the peer are the same node.</summary>
    Self,

    Up,

    Removed,

    /// <summary>The observer has received no heartbeat from the peer since the observer started.</summary>
    Unknown,

    Leaving,

    Joining,

    Suspected,

    Down,
}

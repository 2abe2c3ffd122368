namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The state of the network link between two nodes.</summary>
public enum TopologyLinkState
{
    Open,

    /// <summary>A fault delays or drops some of the messages.</summary>
    Slow,

    /// <summary>Messages are delivered in only one direction.</summary>
    OneWay,

    /// <summary>One node receives nothing from its peer, and this server cannot reach that peer either.</summary>
    Silent,

    /// <summary>Messages are dropped in both directions.</summary>
    Cut,

    Down,

    /// <summary>A status request to one of the nodes is still pending.</summary>
    Asked,

    /// <summary>Both nodes respond but have not contacted each other yet, because one has just started.</summary>
    Fresh,

    /// <summary>No responding node knows the state of the link.</summary>
    Unknown,
}

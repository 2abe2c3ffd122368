namespace DynamoKv.Web.UI.Cluster;

/// <summary>Why a request may fail although enough of its replicas are running and connected.</summary>
internal enum RequestRisk
{
    None,

    /// <summary>A node still sends requests to a peer that has stopped or is cut off.</summary>
    UndetectedFailure,

    /// <summary>An injected fault, such as a lossy link or a slow disk, affects an unknown part of requests.</summary>
    ActiveFault,

    /// <summary>A node avoids a working peer, may refuse keys, or needs quorums in two rings.</summary>
    UnsettledNode,
}

namespace DynamoKv.Web.Live.Members;

/// <summary>Watches something that a node can run out of, such as disk space or a certificate's validity.</summary>
internal interface IResourceMonitor
{
    /// <summary>The subject of the warnings.</summary>
    NodeWarningKinds Kind { get; }

    /// <summary>
    /// Returns a sentence for each current problem, which names the node and says what to do. The status and the
    /// Cluster page of every member show them. The method must be thread-safe and fast.
    /// </summary>
    IEnumerable<string> GetWarnings();
}

namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Provides a real node's peer port, so that callers can look up the port over HTTP.</summary>
public interface IPeerPortProvider
{
    /// <summary>The port, or null if the node is not listening yet.</summary>
    int? Port { get; }
}

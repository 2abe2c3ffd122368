namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Describes how the application is hosted.</summary>
/// <param name="AllowsRemoteClients">True if the server listens on a non-loopback address.</param>
public sealed record HostingMode(bool AllowsRemoteClients)
{
    /// <summary>False on the static site, where everything runs in the browser.</summary>
    public bool HasServer { get; init; } = true;

    /// <summary>True if the server forbids every site to show its pages in a frame.</summary>
    public bool BlocksFraming { get; init; }

    /// <summary>True if the server opened a class at startup, which the teacher password takes over.</summary>
    public bool HasOwnClass { get; init; }
}

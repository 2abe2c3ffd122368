namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Describes how the application is hosted.</summary>
/// <param name="AllowsRemoteClients">True if the server listens on a non-loopback address.</param>
public sealed record HostingMode(bool AllowsRemoteClients)
{
    /// <summary>The command that starts a server which other devices can reach.</summary>
    public const string ClassCommand = "dynamokv --class YOUR-ADDRESS";

    /// <summary>False on the static site, where everything runs in the browser.</summary>
    public bool HasServer { get; init; } = true;

    /// <summary>True if the server forbids every site to show its pages in a frame.</summary>
    public bool BlocksFraming { get; init; }

    /// <summary>True if the server opened a class at startup, which the teacher password takes over.</summary>
    public bool HasOwnClass { get; init; }

    /// <summary>True if a password or access tokens tell teachers from students, even between classes.</summary>
    public bool IdentifiesTeachers { get => field || HasOwnClass; init; }

    /// <summary>
    /// Returns the form of an address that users share. The static site puts the query in the fragment, because some
    /// hosts limit a query's length or drop it in a redirect. <c>fragment-query.js</c> reads such links on both hosts.
    /// </summary>
    public string FormatSharedLink(string address) =>
        !HasServer && address.IndexOfAny(['?', '#']) is >= 0 and var index && address[index] == '?'
            ? address.Insert(index, "#")
            : address;
}

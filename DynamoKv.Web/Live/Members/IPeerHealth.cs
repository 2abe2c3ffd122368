using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Live.Members;

/// <summary>Reports the problems between the local node and its peers that polling them does not reveal.</summary>
internal interface IPeerHealth
{
    /// <summary>The state of the links to all other members.</summary>
    IEnumerable<LinkStatus> Links { get; }

    /// <summary>Those of the warnings that report two processes with the same node ID.</summary>
    IReadOnlyList<string> DuplicateWarnings { get; }

    /// <summary>A warning if the node would create a separate cluster after losing its disk, or null.</summary>
    string? SeedWarning { get; }

    /// <summary>The subjects of the warnings about links and settings.</summary>
    NodeWarningKinds WarningKinds { get; }

    /// <summary>Returns one warning per problem, each with the operator's next step.</summary>
    IEnumerable<string> GetWarnings();
}

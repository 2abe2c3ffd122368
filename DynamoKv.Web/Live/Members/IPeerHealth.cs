using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Live.Members;

/// <summary>Reports the problems between the local node and its peers that polling them does not reveal.</summary>
internal interface IPeerHealth
{
    /// <summary>The state of the links to all other members.</summary>
    IEnumerable<LinkStatus> Links { get; }

    /// <summary>Returns one warning per problem, each with the operator's next step.</summary>
    IEnumerable<string> GetWarnings();
}

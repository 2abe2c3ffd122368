// How a node stands to the ring.

namespace DynamoKv.Web.Components.Ring;

/// <summary>How a node stands to the ring.</summary>
public enum Standing
{
    /// <summary>It owns its part.</summary>
    Member,

    /// <summary>It will own a part when the change that is under way has ended.</summary>
    Joining,

    /// <summary>It will own none when the change that is under way has ended.</summary>
    Leaving,

    /// <summary>It owns nothing: not yet, or not any more.</summary>
    Outside,
}

/// <summary>Finds and names how nodes stand to the ring.</summary>
public static class Standings
{
    /// <summary>How a node stands.</summary>
    public static Standing Of(Placement placement, NodeId node) =>
        (placement.Current.HasMember(node), (placement.Next ?? placement.Current).HasMember(node)) switch
        {
            (true, true) => Standing.Member,
            (true, false) => Standing.Leaving,
            (false, true) => Standing.Joining,
            _ => Standing.Outside,
        };

    /// <summary>The word; null for a plain member.</summary>
    public static string? Word(Standing standing) => standing switch
    {
        Standing.Joining => ClusterText.Joining,
        Standing.Leaving => ClusterText.Leaving,
        Standing.Outside => ClusterText.Outside,
        _ => null,
    };
}

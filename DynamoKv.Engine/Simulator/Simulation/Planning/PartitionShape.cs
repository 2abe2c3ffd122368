// The predefined network partition topologies and their keywords.
namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>A predefined partition topology. Nodes are assigned to its groups at random.</summary>
public enum PartitionShape
{
    /// <summary>One node is isolated from all others.</summary>
    Isolate,

    /// <summary>The nodes are split in half. With an odd count, the second half is larger.</summary>
    Halves,

    /// <summary>The smallest possible majority is separated from the remaining nodes.</summary>
    Majority,

    /// <summary>The nodes are split in half, except for one node that both halves can reach.</summary>
    Bridge,

    /// <summary>Each node receives messages from a different majority that includes the node itself.</summary>
    MajoritiesRing,

    /// <summary>Messages from the first half to the second half are lost, but not the reverse.</summary>
    Asymmetric,

    /// <summary>Some nodes disconnect in sequence, then reconnect in another order after the midpoint.</summary>
    SwizzleClog,
}

/// <summary>Maps partition shapes to their keywords in the scenario language.</summary>
internal static class PartitionShapes
{
    /// <summary>Returns the keyword of a shape, such as "majorities_ring".</summary>
    public static string NameOf(PartitionShape shape) => shape switch
    {
        PartitionShape.Isolate => "isolate",
        PartitionShape.Halves => "halves",
        PartitionShape.Majority => "majority",
        PartitionShape.Bridge => "bridge",
        PartitionShape.MajoritiesRing => "majorities_ring",
        PartitionShape.Asymmetric => "asymmetric",
        PartitionShape.SwizzleClog => "swizzle_clog",
        _ => throw new ArgumentOutOfRangeException(nameof(shape), shape, "Unknown network partition shape."),
    };
}

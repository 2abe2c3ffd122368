namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>An interactive figure of one idea, which a step can show instead of the cluster.</summary>
internal enum FigureKind
{
    Outages,
    Replication,
    ConsistentHashing,
    VirtualNodes,
    VectorClocks,
    ClockSkew,
    Quorums,
    Staleness,
    HintedHandoff,
    MerkleTree,
    MerkleCost,
    Gossip,
    WriteBuffer,
    Cap,
    Modulo,
    PartitionStrategies,
    Techniques,
    PreferenceList,
    DataCenters,
    Phi,
    Ring,
    ClockGrowth,
    RequestTimeout,
    Linearizability,
    TruncatedClock,
    LastingRemoval,
}

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>What a scenario must have for a compared setting to take effect.</summary>
internal enum SettingNeed
{
    SloppyQuorums,
    Handoff,
    SpareNode,

    /// <summary>Message loss, or any fault that can keep a replica from responding.</summary>
    Outage,
    MembershipChange,
    DiskLatency,
    LimitedCapacity,
    Timestamps,
}

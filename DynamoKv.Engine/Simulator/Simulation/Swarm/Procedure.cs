namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>A procedure of the operator's manual, which <see cref="SimulatedOperator"/> carries out.</summary>
internal enum Procedure
{
    Leave,

    Forget,

    Replace,

    /// <summary>A former member is added again, and has the data that it had when it was removed.</summary>
    RejoinWithOldDisk,

    RejoinWithEmptyDisk,

    /// <summary>A member starts on an empty disk under its old name.</summary>
    Rebuild,

    ChangeQuorum,

    RestoreSnapshot,
}

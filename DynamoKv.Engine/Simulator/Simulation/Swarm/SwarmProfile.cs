namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Specifies how a random run chooses its <see cref="ProtocolProfile"/>.</summary>
internal enum SwarmProfile
{
    /// <summary>Odd seeds use the production profile. Even seeds draw each feature independently.</summary>
    Mixed,

    Production,

    /// <summary>
    /// Only the features that the <see cref="SwarmKind"/> exists to test. Pinned seeds use this choice, so that a new
    /// feature does not change their runs.
    /// </summary>
    Plain,
}

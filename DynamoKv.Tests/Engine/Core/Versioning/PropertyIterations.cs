namespace DynamoKv.Tests.Versioning;

/// <summary>Iteration counts for property-based tests. Costlier tests run fewer iterations.</summary>
internal static class PropertyIterations
{
    /// <summary>The iteration count for fuzz tests on random and mutated bytes.</summary>
    public const int Fuzz = 10_000;

    /// <summary>The iteration count for vector clock laws and round trips.</summary>
    public const int Default = 5_000;

    /// <summary>The iteration count for generated histories of puts and merges.</summary>
    public const int Histories = 1_000;

    /// <summary>The iteration count for properties that contain an inner loop.</summary>
    public const int Expensive = 300;
}

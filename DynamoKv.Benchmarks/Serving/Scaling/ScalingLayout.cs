namespace DynamoKv.Benchmarks.Serving.Scaling;

/// <summary>A number of independent clusters of one size, which are loaded at the same time.</summary>
/// <param name="Clusters">The number of clusters.</param>
/// <param name="Size">The number of nodes in each cluster.</param>
public readonly record struct ScalingLayout(int Clusters, int Size)
{
    public int Nodes => Clusters * Size;

    public bool IsSplit => Clusters > 1;

    /// <summary>Returns the form that the --nodes option accepts, such as 9 or 3x3.</summary>
    public override string ToString() => IsSplit ? $"{Clusters}x{Size}" : $"{Size}";
}

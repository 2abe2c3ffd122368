namespace DynamoKv.Client;

/// <summary>Options for one read.</summary>
public sealed record GetOptions
{
    /// <summary>R, the number of replicas that must respond. Default: the cluster's setting.</summary>
    public int? ReadQuorum { get; init; }
}

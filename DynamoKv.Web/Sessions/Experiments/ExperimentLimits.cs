namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Limits on the number and size of the experiments on a server.</summary>
public sealed record ExperimentLimits
{
    /// <summary>The maximum number of queued experiments. Further experiments are rejected.</summary>
    public int MaxWaiting { get; init; } = 20;

    /// <summary>The maximum number of finished experiments to retain. The oldest are deleted first.</summary>
    public int MaxKept { get; init; } = 200;

    /// <summary>The maximum number of runs in one experiment.</summary>
    public int MaxParts { get; init; } = 20_000;
}

namespace DynamoKv.Web.UI.Home;

/// <summary>The progress of the tour. A step stays open after it has happened, to show its outcome.</summary>
internal sealed record TourState
{
    public TourStep Step { get; private init; }

    /// <summary>The steps that have happened. Acting on the ring can skip a step.</summary>
    public ImmutableHashSet<TourStep> Completed { get; private init; } = [];

    /// <summary>The response to the open step's last request, or null if this page has not seen one.</summary>
    public ClientResponse? Response { get; init; }

    /// <summary>The replicas that are down or, in the restart step, those that came back.</summary>
    public ImmutableArray<NodeId> Crashed { get; private init; } = [];

    /// <summary>The values whose writes failed in the split step.</summary>
    public ImmutableArray<string> FailedValues { get; init; } = [];

    public bool IsStepComplete => Completed.Contains(Step);

    public bool HasStarted => !Completed.IsEmpty;

    /// <summary>The step that the button performs, or null at the end.</summary>
    public TourStep? Next => !IsStepComplete ? Step : Step == TourStep.Split ? null : Step + 1;

    /// <summary>Infers the progress from what the replicas store, so that a reopened page can continue.</summary>
    public static TourState Restore(TourCluster cluster)
    {
        var written = new TourState().Complete(TourStep.Write);
        return cluster.Holders.Length == 0 ? new TourState()
            : cluster.Holders.Any(node => cluster.GetValues([node]).Length > 1) ? written.Complete(TourStep.Split)
            : written.Observe(cluster);
    }

    public TourState Open(TourStep step) =>
        this with { Step = step, Response = null, Completed = [.. Completed.Where(earlier => earlier < step)] };

    public TourState Complete(TourStep step, ClientResponse? response = null)
    {
        var opened = Open(step);
        return opened with { Completed = opened.Completed.Add(step), Response = response };
    }

    /// <summary>Follows crashes, restarts and partitions, whether or not the tour caused them.</summary>
    public TourState Observe(TourCluster cluster)
    {
        var down = cluster.DownReplicas;
        return Step switch
        {
            _ when !HasStarted || Step == TourStep.Split => this,
            TourStep.Crash or TourStep.Read when down.Length == 0 => Complete(TourStep.Restart),
            TourStep.Crash or TourStep.Read when Crashed.SequenceEqual(down) => this,
            _ when down.Length > 0 => Complete(TourStep.Crash) with { Crashed = [.. down] },
            TourStep.Restart when cluster.SeparatedReplica is not null => Open(TourStep.Split),
            _ => this,
        };
    }
}

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Runs what a seed draws and judges it.</summary>
public static class SwarmJudge
{
    /// <summary>Runs a seed with dotted versions.</summary>
    /// <returns>Null when everything held; else what did not, in sentences, and the one line that repeats it.</returns>
    public static string? Run(ulong seed) => Judge(seed, VersionMode.Dotted).Report;

    /// <summary>The command that repeats a seed.</summary>
    public static string LineFor(ulong seed) => $"dotnet run --project DynamoKv.Benchmarks -c Release -- swarm --seed {seed}";

    internal static SwarmOutcome Judge(ulong seed, VersionMode mode)
    {
        using var run = new SwarmRun(SwarmPlan.Draw(seed, mode));
        return run.Judge();
    }

    /// <summary>Runs the cluster of a seed that begins with one or two members and grows.</summary>
    internal static SwarmOutcome JudgeGrowth(ulong seed)
    {
        using var run = new SwarmRun(SwarmGrowth.Draw(seed));
        return run.Judge() with { Line = LineFor(seed) + " --grows true" };
    }

    /// <summary>Runs the cluster of a seed with puts in bulk.</summary>
    internal static SwarmOutcome JudgeBulk(ulong seed)
    {
        using var run = new SwarmRun(SwarmBulk.Draw(seed));
        return run.Judge() with { Line = LineFor(seed) + " --bulk true" };
    }

    /// <summary>Runs the cluster of a seed whose nodes read their disks in small pages.</summary>
    internal static SwarmOutcome JudgePaced(ulong seed)
    {
        using var run = new SwarmRun(SwarmPace.Draw(seed));
        return run.Judge() with { Line = LineFor(seed) + " --paced true" };
    }

    /// <summary>Runs the cluster of a seed that loses a machine for good.</summary>
    internal static SwarmOutcome JudgeLoss(ulong seed)
    {
        using var run = new SwarmRun(SwarmLoss.Draw(seed));
        return run.Judge() with { Line = LineFor(seed) + " --loses true" };
    }
}

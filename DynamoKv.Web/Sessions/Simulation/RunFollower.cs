using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Brings a run to the state of another run of the same scenario and seed, without starting over.</summary>
internal static class RunFollower
{
    /// <summary>Returns false and leaves the run unchanged unless its history is a prefix of the leader's.</summary>
    public static bool TryFollow(SimulationRun run, SimulationRun leader)
    {
        var shared = run.Interventions.Count;
        if (!run.Interventions.Select(Describe).SequenceEqual(leader.Interventions.Take(shared).Select(Describe)))
        {
            return false;
        }

        var (nextTime, nextStep, _) = leader.Interventions.Skip(shared).Select(Describe)
            .FirstOrDefault((leader.Now, leader.Steps, ""));
        if (run.Steps > nextStep || run.Now > nextTime)
        {
            return false;
        }

        // Planned actions come from the scenario, so the run already schedules them.
        foreach (var (time, step, action) in leader.Interventions.Skip(shared).Where(done => !done.IsPlanned))
        {
            run.RunTo(step, time);
            run.Apply(action);
        }

        run.RunTo(leader.Steps, leader.Now);
        return true;
    }

    // Actions contain arrays, so equal actions must be recognized by their text.
    private static (Instant Time, long Step, string Action) Describe(Intervention intervention)
    {
        var (time, step, action) = intervention;
        return (time, step, action.ToScenarioLine());
    }
}

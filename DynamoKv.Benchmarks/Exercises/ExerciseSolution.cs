using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises;

/// <summary>A right or wrong solution, together with the check of its exercise.</summary>
public sealed record ExerciseSolution(int Exercise, string Name, Func<SimulateOptions, Task> HuntAsync)
{
    /// <summary>Returns how the check rejected the solution, or null if the solution passed.</summary>
    public async Task<Rejection?> FindRejectionAsync(SimulateOptions options)
    {
        try
        {
            await HuntAsync(options);
            return null;
        }
        catch (SimulationFailedException failure)
        {
            return new Rejection(failure.Run, failure.InnerException ?? failure);
        }
        catch (RequirementException unmet)
        {
            return new Rejection(null, unmet);
        }
    }

    public override string ToString() => $"{Exercise}: {Name}";

    /// <param name="Run">The failing run, or null if no run failed, as with a forbidden type.</param>
    public sealed record Rejection(long? Run, Exception Reason);
}

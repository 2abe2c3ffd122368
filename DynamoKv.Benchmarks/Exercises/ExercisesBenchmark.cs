using System.Diagnostics;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Benchmarks.Exercises;

/// <summary>Measures how soon the checks catch each wrong solution, and that the reference solutions pass.</summary>
internal static class ExercisesBenchmark
{
    private const int WrongRuns = 1_000;
    private const int DefaultReferenceRuns = 20_000;

    public static async Task<int> RunAsync(string[] args)
    {
        var runs = DefaultReferenceRuns;
        if (args.Length > 2
            || (args is [_, var text] && !(int.TryParse(text, CultureInfo.InvariantCulture, out runs) && runs > 0))
            || Environment.GetEnvironmentVariable("DYNAMOKV_RUNS") is not null)
        {
            await Console.Error.WriteLineAsync(
                "Usage: exercises [runs per reference solution]. DYNAMOKV_RUNS must not be set.");
            return 2;
        }

        Console.WriteLine(BenchmarkReport.DescribeMachine());
        var passed = await MeasureAsync("Wrong solution", ExerciseCatalog.Wrong, WrongRuns);
        var passedReferences = await MeasureAsync("Reference solution", ExerciseCatalog.References, runs);
        Console.WriteLine();
        Console.WriteLine($"Caught {ExerciseCatalog.Wrong.Count - passed} of {ExerciseCatalog.Wrong.Count} wrong "
            + $"solutions. {passedReferences} of {ExerciseCatalog.References.Count} reference solutions passed.");
        return passed == 0 && passedReferences == ExerciseCatalog.References.Count ? 0 : 1;
    }

    /// <summary>Prints a row for each solution as it finishes, and returns the number that passed.</summary>
    private static async Task<int> MeasureAsync(string title, IReadOnlyList<ExerciseSolution> solutions, int runs)
    {
        Console.WriteLine();
        Console.WriteLine($"| {title} | Result | Time | Reason |");
        Console.WriteLine("|---|---|---|---|");
        var passed = 0;
        await Parallel.ForEachAsync(solutions, async (solution, _) =>
        {
            var watch = Stopwatch.StartNew();
            var rejection = await solution.FindRejectionAsync(new SimulateOptions { Runs = runs });
            Interlocked.Add(ref passed, rejection is null ? 1 : 0);
            var result = rejection switch
            {
                null => $"Passed {runs} runs",
                { Run: { } run } => $"Caught in run {run}",
                _ => $"Rejected after {runs} runs",
            };
            Console.WriteLine(
                $"| {solution} | {result} | {watch.Elapsed.TotalSeconds:F1} s | {rejection?.Reason.Message} |");
        });
        return passed;
    }
}

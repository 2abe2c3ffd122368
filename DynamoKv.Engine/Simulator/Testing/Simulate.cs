using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Engine.Testing;

/// <summary>Runs asynchronous application code against a simulated cluster, from any test framework.</summary>
/// <remarks>
/// The test is called once per run, so it must create all of its state itself. It fails by throwing an exception. The
/// runs of one call execute one after another on a dedicated thread, and concurrent calls share nothing.
/// <para>
/// Only the client's transport, clock and random numbers are replaced, so no build step is needed. The first run has no
/// faults and shows when the test sends requests, and later runs place faults within that time. A failure is shrunk to
/// a case that throws the same type of exception from the same line, and is replayed before it is reported. The case
/// contains the faults themselves, because no seed generates a shrunk case.
/// </para>
/// </remarks>
public static class Simulate
{
    /// <inheritdoc cref="HuntAsync(SimulateOptions, Func{SimulatedWorld, Task})"/>
    /// <param name="runs">The number of runs. The environment variable <c>DYNAMOKV_RUNS</c> overrides it.</param>
    /// <param name="test">The test.</param>
    public static Task<HuntReport> HuntAsync(int runs, Func<SimulatedWorld, Task> test)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(runs);
        return HuntAsync(new SimulateOptions { Runs = runs }, test);
    }

    /// <summary>
    /// Runs a test once without faults, and then with random faults and latencies, until it fails or the runs are used
    /// up. Every generated fault ends, so code that keeps retrying can always finish.
    /// </summary>
    /// <returns>What was tried, if no run failed.</returns>
    /// <exception cref="SimulationFailedException">A run failed. The message describes the shrunk run.</exception>
    /// <exception cref="SimulationMisuseException">The simulator cannot control or replay the test.</exception>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    /// <exception cref="FormatException"><c>DYNAMOKV_SEED</c> or <c>DYNAMOKV_RUNS</c> is invalid.</exception>
    public static Task<HuntReport> HuntAsync(SimulateOptions options, Func<SimulatedWorld, Task> test) =>
        new TestHunt(options, test, TestProcess.Current).HuntAsync();

    /// <inheritdoc cref="RunAsync(SimulateOptions, Func{SimulatedWorld, Task})"/>
    public static Task RunAsync(Func<SimulatedWorld, Task> test) => RunAsync(new SimulateOptions(), test);

    /// <summary>
    /// Runs a test once, with only the faults that the test injects itself. A run that fails is repeated to confirm the
    /// failure.
    /// </summary>
    /// <exception cref="SimulationFailedException">The test failed.</exception>
    /// <exception cref="SimulationMisuseException">The simulator cannot control or replay the test.</exception>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    /// <exception cref="FormatException"><c>DYNAMOKV_SEED</c> or <c>DYNAMOKV_RUNS</c> is invalid.</exception>
    public static Task RunAsync(SimulateOptions options, Func<SimulatedWorld, Task> test) =>
        new TestHunt(options, test, TestProcess.Current).RunOnceAsync();

    /// <summary>
    /// Runs a test exactly once, with the cluster, seed and faults of a reported failure. Use it to debug the failure,
    /// and then to check the fix.
    /// </summary>
    /// <param name="reportedCase">The text from the failure message.</param>
    /// <param name="test">The test that failed.</param>
    /// <param name="outputFolder">The folder for the replay page, as in <see cref="SimulateOptions"/>.</param>
    /// <exception cref="SimulationFailedException">The test failed.</exception>
    /// <exception cref="SimulationMisuseException">The simulator cannot control the test.</exception>
    /// <exception cref="FormatException">The case is damaged, or comes from a program or a newer version.</exception>
    public static Task ReplayAsync(string reportedCase, Func<SimulatedWorld, Task> test, string? outputFolder = null)
    {
        ArgumentNullException.ThrowIfNull(reportedCase);
        var hunt = new TestHunt(new SimulateOptions { OutputFolder = outputFolder }, test, TestProcess.Current);
        var worldCase = WorldCaseText.Parse(reportedCase);
        return worldCase.RequiresProgram
            ? throw new FormatException("The case comes from a program. Pass it to 'dynamokv test --replay'.")
            : hunt.ReplayAsync(worldCase);
    }
}

using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>The selectable playback speeds, in simulated seconds per real second, slowest first.</summary>
public static class PlaybackSpeeds
{
    public static IReadOnlyList<double> Steps { get; } = [0.001, 0.003, 0.01, 0.03, 0.1, 0.25, 1, 3, 10, 30, 100, 1_000, SimulationOptions.MaxSpeed];

    public static double GetNextFaster(double speed) =>
        Steps.FirstOrDefault(step => step > speed * 1.001, Steps[^1]);

    public static double GetNextSlower(double speed) =>
        Steps.LastOrDefault(step => step < speed * 0.999, Steps[0]);

    /// <summary>Formats a speed such as "1/100×", "0.8×" or "3×". The maximum speed has its own label.</summary>
    public static string Format(double speed) => speed >= SimulationOptions.MaxSpeed ? PlaybackText.AsFastAsPossible : speed < 1 && IsNearlyInteger(1 / speed)
        ? TextTemplate.Format("1/{0:0}×", 1 / speed)
        : TextTemplate.Format("{0:0.####}×", speed);

    // The tolerance lets a step such as 0.03 be displayed as 1/33.
    private static bool IsNearlyInteger(double value) => Math.Abs(value - Math.Round(value)) < 0.02 * value;
}

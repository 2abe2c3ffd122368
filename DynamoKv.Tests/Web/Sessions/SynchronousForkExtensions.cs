using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions;

/// <summary>Provides blocking wrappers around ForkAsync for tests.</summary>
internal static class SynchronousForkExtensions
{
    /// <inheritdoc cref="IClusterRun.ForkAsync"/>
    public static IClusterSession Fork(this IClusterSession run, long eventNumber, ReplayMonitor? monitor = null) => run.ForkAsync(eventNumber, monitor).GetAwaiter().GetResult();

    /// <inheritdoc cref="IRunControls.ForkAsync"/>
    public static IClusterSession Fork(this IRunControls run, long eventNumber) =>
        run.ForkAsync(eventNumber).GetAwaiter().GetResult();
}

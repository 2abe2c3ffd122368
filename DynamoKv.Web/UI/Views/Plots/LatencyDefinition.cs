namespace DynamoKv.Web.UI.Views.Plots;

/// <summary>States where latency was measured, which depends on whether the log has the clients' events.</summary>
internal static class LatencyDefinition
{
    /// <param name="timedAtClient">The number of requests that were timed from their scheduled start.</param>
    /// <param name="total">The number of requests that were timed.</param>
    public static string Describe(int timedAtClient, int total) =>
        timedAtClient == 0 ? PlotsText.TimedAtNode
        : timedAtClient == total ? PlotsText.TimedAtClient
        : PlotsText.TimedAtBoth;
}

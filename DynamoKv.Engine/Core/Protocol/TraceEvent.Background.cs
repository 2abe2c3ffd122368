// The trace event for admission control (Dynamo paper, section 6.5).
namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    /// <summary>Admission control lowered the rate of background work, or started raising it again.</summary>
    /// <param name="P99">The p99 foreground latency, or null if the window had no requests.</param>
    /// <param name="Threshold">The highest latency at which the rate may increase.</param>
    /// <param name="SlicesPerSecond">The new rate.</param>
    public sealed record BackgroundPaced(TimeSpan? P99, TimeSpan Threshold, double SlicesPerSecond) : TraceEvent;
}

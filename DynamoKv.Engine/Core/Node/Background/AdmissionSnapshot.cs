namespace DynamoKv.Engine.Node.Background;

/// <summary>The state of admission control for background work (Dynamo paper, section 6.5).</summary>
/// <param name="P99">The p99 foreground latency, accurate to 1%, or null if the window has no requests.</param>
/// <param name="SlicesPerSecond">The current rate limit.</param>
/// <param name="Granted">The number of slices granted since the node started.</param>
/// <param name="Refused">The number of slices denied since the node started.</param>
public sealed record AdmissionSnapshot(TimeSpan? P99, double SlicesPerSecond, long Granted, long Refused);

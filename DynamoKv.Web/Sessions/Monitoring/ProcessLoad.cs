namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The CPU and memory usage of a server process.</summary>
/// <param name="Processors">Recent CPU usage in cores, or null before the first sample.</param>
/// <param name="Memory">The working set, in bytes.</param>
public sealed record ProcessLoad(double? Processors, long Memory);

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>When one planned fault was active in a run, and how many messages it affected.</summary>
internal sealed class FaultActivity(string fault)
{
    public string Fault => fault;

    /// <summary>The start of each effect, and its planned end, or null if it has none.</summary>
    public List<(Instant From, Instant? Until)> Windows { get; } = [];

    public long DroppedMessages { get; set; }

    public long DelayedMessages { get; set; }
}

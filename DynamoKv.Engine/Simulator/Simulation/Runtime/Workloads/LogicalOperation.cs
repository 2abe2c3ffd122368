using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>A client operation, including all of its attempts from the intended start to completion.</summary>
internal sealed class LogicalOperation(long number, string name, ScriptOperation definition, Instant intendedStart, int firstNode, RequestOptions options)
{
    /// <summary>The one-based sequence number among all logical operations of the run.</summary>
    public long Number => number;

    public string Name => name;

    public ScriptOperation Definition => definition;

    public Instant IntendedStart => intendedStart;

    public int FirstNodeIndex => firstNode;

    public RequestOptions Options => options;

    /// <summary>The script step that created the operation, or null for a workload operation.</summary>
    public ScriptStep? Step { get; init; }

    /// <summary>True if a write attempt ended with an unknown outcome.</summary>
    public bool HasUnknownWrite { get; set; }
}

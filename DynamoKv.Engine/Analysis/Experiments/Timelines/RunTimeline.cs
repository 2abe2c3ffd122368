// What one run measured over time.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>A part of a run, relative to its faults.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RunPeriod>))]
internal enum RunPeriod
{
    Before,

    /// <summary>
    /// In a timeline, from the start of the first fault to the end of the last one, including any gaps.
    /// </summary>
    During,

    /// <summary>A gap between faults. Only the impact table measures gaps separately.</summary>
    Between,

    After,

    /// <summary>The whole of a run that had no faults.</summary>
    All,
}

/// <summary>A fault and the time during which it was active, in seconds.</summary>
internal sealed record TimelineFault(string What, double From, double Until);

/// <summary>The measurements of one run, in equal time intervals and in the periods around its faults.</summary>
/// <param name="Periods">The periods that are not empty, in time order.</param>
/// <param name="Faults">All faults, including the instantaneous ones, which end when they start.</param>
internal sealed record RunTimeline(
    ImmutableArray<RunSlice> Intervals, ImmutableArray<RunSlice> Periods, ImmutableArray<TimelineFault> Faults)
{
    /// <summary>Replaces a timeline that has been pooled, to free its memory.</summary>
    public static RunTimeline Pooled { get; } = new([], [], []);

    /// <summary>The values of each node. Null if they were not recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NodeTimeline? ByNode { get; init; }

    /// <summary>Returns the timeline without hints and divergent keys, for a run in which they are unreliable.</summary>
    public RunTimeline WithoutSamples() => new(
        [.. Intervals.Select(slice => slice with { Samples = 0 })], [.. Periods.Select(slice => slice with { Samples = 0 })],
        Faults);

    /// <summary>Adds up the operations and cluster samples, but not latencies or reads. Null without periods.</summary>
    public RunSlice? SumPeriods() => Periods.IsEmpty ? null : new(
        Periods[0].From, Periods[^1].Until, PackedLatencies.Empty, PackedLatencies.Empty)
    {
        Operations = Periods.Sum(slice => slice.Operations),
        Succeeded = Periods.Sum(slice => slice.Succeeded),
        Unknown = Periods.Sum(slice => slice.Unknown),
        Attempts = Periods.Sum(slice => slice.Attempts),
        Completed = Periods.Sum(slice => slice.Completed),
        Samples = Periods.Sum(slice => slice.Samples),
        Hints = Periods.Sum(slice => slice.Hints),
        DivergentKeys = Periods.Sum(slice => slice.DivergentKeys),
        ReadRequests = Periods.Aggregate(default(RequestCounts), (sum, slice) => sum + slice.ReadRequests),
        WriteRequests = Periods.Aggregate(default(RequestCounts), (sum, slice) => sum + slice.WriteRequests),
    };
}

/// <summary>The counts of one time window of one run. The window's bounds are in microseconds.</summary>
internal sealed record RunSlice(long From, long Until, PackedLatencies Gets, PackedLatencies Puts)
{
    /// <summary>The period that the window is, or null for an interval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunPeriod? Period { get; init; }

    /// <summary>The total length of the windows that a period pools. Null for a single window.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? PooledLength { get; init; }

    /// <summary>The operations that were scheduled in the window.</summary>
    public int Operations { get; init; }

    public int Succeeded { get; init; }

    /// <summary>The operations whose outcome is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Unknown { get; init; }

    /// <summary>The gets among <see cref="Operations"/>. Empty if not measured.</summary>
    public RequestCounts ReadRequests { get; init; }

    /// <summary>The puts, set additions and deletes. Empty if not measured.</summary>
    public RequestCounts WriteRequests { get; init; }

    /// <summary>How long the reads that did not succeed waited. Only the impact table's periods have any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PackedLatencies? FailedReadWaits { get; init; }

    /// <summary>Like <see cref="FailedReadWaits"/>, for puts, set additions and deletes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PackedLatencies? FailedWriteWaits { get; init; }

    public int Attempts { get; init; }

    /// <summary>The successful operations that ended in the window, whenever they were scheduled.</summary>
    public int Completed { get; init; }

    /// <summary>The successful reads that started in the window.</summary>
    public int Reads { get; init; }

    public int StaleReads { get; init; }

    public int ReadsWithValue { get; init; }

    public int ReadsWithOneVersion { get; init; }

    /// <summary>The number of times that the cluster was sampled. Hints and divergent keys are sums over these.</summary>
    public int Samples { get; init; }

    public long Hints { get; init; }

    public long DivergentKeys { get; init; }

    /// <summary>The number of nodes, summed over the samples. 0 if their load is unknown.</summary>
    public int Nodes { get; init; }

    public int NodesOutOfBalance { get; init; }

    public long GetLength() => PooledLength ?? Until - From;

    public PackedLatencies GetLatencies(bool isPut) => isPut ? Puts : Gets;

    public PackedLatencies GetFailedWaits(bool isPut) => (isPut ? FailedWriteWaits : FailedReadWaits) ?? PackedLatencies.Empty;
}

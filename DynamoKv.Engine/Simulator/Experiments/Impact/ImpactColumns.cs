// The columns of the impact table.
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The kinds of harm and cost, in the order of the table's columns.</summary>
internal enum Harm
{
    LostWrites,
    FailedWrites,
    FailedReads,
    StaleReads,
    Siblings,
    WriteMedian,

    /// <summary>The p99 of writes.</summary>
    WriteLatency,
    ReadMedian,

    /// <summary>The p99 of reads.</summary>
    ReadLatency,

    /// <summary>The successful requests per second of closed-loop clients, which send less while they wait.</summary>
    Throughput,
    Recovery,
}

/// <summary>Maps each kind of harm to its metric and its heading.</summary>
internal static class ImpactColumns
{
    private static readonly MetricDefinition Siblings = new("siblings", "Siblings", MetricUnit.Share)
    {
        Description = "Fraction of successful reads that returned more than one version",
        Window = MetricWindow.WholeRun,
    };

    public static ImmutableArray<Harm> All { get; } = [.. Enum.GetValues<Harm>()];

    /// <summary>The shares and latencies, which are measured per period and have a time series.</summary>
    public static ImmutableArray<Harm> OverTime { get; } =
        All.RemoveRange([Harm.LostWrites, Harm.Siblings, Harm.Throughput, Harm.Recovery]);

    public static MetricDefinition GetMetric(this Harm harm) => harm switch
    {
        Harm.LostWrites => MetricCatalog.LostWrites,
        Harm.FailedWrites => MetricCatalog.FailedWrites,
        Harm.FailedReads => MetricCatalog.FailedReads,
        Harm.StaleReads => MetricCatalog.StaleReads,
        Harm.Siblings => Siblings,
        Harm.WriteMedian => MetricCatalog.PutP50,
        Harm.WriteLatency => MetricCatalog.PutP99,
        Harm.ReadMedian => MetricCatalog.GetP50,
        Harm.ReadLatency => MetricCatalog.GetP99,
        Harm.Throughput => MetricCatalog.Throughput,
        _ => MetricCatalog.InSyncAfter,
    };

    public static string GetHeading(this Harm harm) => harm switch
    {
        Harm.WriteMedian => "Write median",
        Harm.WriteLatency => "Write p99",
        Harm.ReadMedian => "Read median",
        Harm.ReadLatency => "Read p99",
        _ => harm.GetMetric().Label,
    };

    /// <summary>Returns the heading of one of <see cref="ImpactTable.Columns"/>.</summary>
    public static string GetColumnHeading(this Harm column) => column switch
    {
        Harm.WriteLatency => "Write latency",
        Harm.ReadLatency => "Read latency",
        _ => column.GetHeading(),
    };

    /// <summary>Returns the median that shares a column with a p99, or null for any other harm.</summary>
    public static Harm? GetMedian(this Harm harm) => harm switch
    {
        Harm.WriteLatency => Harm.WriteMedian,
        Harm.ReadLatency => Harm.ReadMedian,
        _ => null,
    };

    /// <summary>Returns the p99 that shares a column with a median, or null for any other harm.</summary>
    public static Harm? GetP99(this Harm harm) => harm switch
    {
        Harm.WriteMedian => Harm.WriteLatency,
        Harm.ReadMedian => Harm.ReadLatency,
        _ => null,
    };

    /// <summary>Returns the failures among the requests that a harm concerns.</summary>
    public static Harm GetFailures(this Harm harm) =>
        harm is Harm.LostWrites or Harm.FailedWrites or Harm.WriteMedian or Harm.WriteLatency
            ? Harm.FailedWrites
            : Harm.FailedReads;

    public static bool IsShare(this Harm harm) => harm.IsFailure() || harm == Harm.StaleReads;

    public static bool IsMedian(this Harm harm) => harm is Harm.WriteMedian or Harm.ReadMedian;

    public static bool IsFailure(this Harm harm) => harm is Harm.FailedWrites or Harm.FailedReads;

    public static bool IsLatency(this Harm harm) => harm is Harm.WriteLatency or Harm.ReadLatency || harm.IsMedian();
}

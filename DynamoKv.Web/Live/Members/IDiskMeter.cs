using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>Measures the local node's disk space, for the report that it sends to other members.</summary>
internal interface IDiskMeter
{
    /// <summary>The latest measurement, or null if there is none. The property must be thread-safe and fast.</summary>
    DiskUsage? Usage { get; }

    /// <summary>True if the latest measurement found no space for new values, even if the node has stopped.</summary>
    bool IsFull { get; }
}

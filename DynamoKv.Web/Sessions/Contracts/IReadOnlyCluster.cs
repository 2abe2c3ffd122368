namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>A read-only view of a cluster for monitoring: node status, stored data and the event log.</summary>
public interface IReadOnlyCluster : IClusterMembers, IClusterStorage, IClusterLog
{
    /// <summary>Returns the options that applied at an event. Only N, R and W can change during a run.</summary>
    NodeOptions OptionsAt(long eventNumber)
    {
        var (options, quorum) = (Options, PlacementAt(eventNumber).Quorum);
        return options.Quorum == quorum ? options : options with { Quorum = quorum };
    }
}

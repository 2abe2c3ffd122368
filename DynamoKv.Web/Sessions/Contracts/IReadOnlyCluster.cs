namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>A read-only view of a cluster for monitoring: node status, stored data and the event log.</summary>
public interface IReadOnlyCluster : IClusterMembers, IClusterStorage, IClusterLog;

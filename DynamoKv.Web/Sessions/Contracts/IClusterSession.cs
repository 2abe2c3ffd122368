namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// The full interface to a simulated, recorded or real cluster. Use this type only to create, store, wrap or pass on a
/// session. Other code should depend on the narrowest interface that it needs: <list type="bullet">
/// <item><see cref="IClusterState"/>: configuration and latest state</item> <item><see cref="IClusterLog"/>: events and
/// past states</item> <item><see cref="IClusterMembers"/>: node status</item> <item><see cref="IClusterStorage"/>: rows
/// and Merkle trees</item> <item><see cref="IClusterClient"/>: requests and admin commands</item>
/// <item><see cref="IRunInfo"/>: name, scenario and restrictions</item> <item><see cref="IRunVerdicts"/>: assertion
/// results and metrics</item> <item><see cref="IClusterRun"/>: controls, faults and forks</item> </list>
/// </summary>
public interface IClusterSession : IReadOnlyCluster, IReadOnlyRun, IClusterClient, IClusterRun
{
    long IClusterLog.LastEvent => Current.Playback.LastEvent;
}

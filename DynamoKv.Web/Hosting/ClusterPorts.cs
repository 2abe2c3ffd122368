using System.Net;

namespace DynamoKv.Web.Hosting;

/// <summary>The ports of the command "cluster": two of each node, both counted on from those of the first.</summary>
/// <param name="Nodes">How many nodes there are.</param>
/// <param name="First">Where clients reach the first one.</param>
/// <param name="FirstBetween">
/// Where the first one talks to the others; 0: each takes a free port, as one does beyond the last port.
/// </param>
internal sealed record ClusterPorts(int Nodes, int First, int FirstBetween)
{
    private const string Advice = "(this sets the first node's port, and the other nodes use consecutive ports)";

    /// <summary>Where clients reach a node, counted from 1.</summary>
    public int Of(int number) => First + number - 1;

    /// <summary>Where a node talks to the others.</summary>
    public int BetweenOf(int number) =>
        FirstBetween == 0 || FirstBetween + number - 1 > IPEndPoint.MaxPort ? 0 : FirstBetween + number - 1;

    /// <summary>Refuses ports that are taken, or that two nodes would share.</summary>
    /// <exception cref="SettingException">When one is not to be had: then no node may be started.</exception>
    public void Require()
    {
        if (FirstBetween != 0 && Math.Abs(First - FirstBetween) < Nodes)
        {
            throw new SettingException(
                $"The port ranges that start at --port {First} and --node-port "
                + $"{FirstBetween} overlap. Each range needs {Nodes} ports, one per node.");
        }

        for (var number = 1; number <= Nodes; number++)
        {
            Require(Of(number), $"choose a different port with --port {Advice}");
            Require(BetweenOf(number), $"choose a different node-to-node port with --node-port {Advice}");
        }
    }

    private static void Require(int port, string instead) => PortCheck.Require(new IPEndPoint(IPAddress.Loopback, port), instead);
}

using System.Text.Json;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// The command line of a node in a real run of a scenario. The node listens on 127.0.0.1 only, needs no access token,
/// accepts faults, and stops when its standard input closes. It ignores Ctrl+C, which its parent handles, and all
/// settings from files and the environment. It serves only the data, cluster, fault and health routes.
/// </summary>
/// <remarks>
/// <para>
/// The node takes its ring, protocol settings, features, network and disk settings from the scenario. It applies
/// <c>network.latency</c>, <c>legs</c>, <c>links</c>, <c>loss</c>, <c>duplicate</c> and <c>order</c> to the messages
/// that it sends, and adds <c>disk.latency</c> to each commit that writes. A link fault whose <c>from</c> is the node
/// follows the simulator's rules and random streams.
/// </para>
/// <para>
/// Not supported: <c>cluster.gossip: off</c>, because real nodes learn the membership through gossip;
/// <c>cluster.service</c>; and <c>network.client</c>, which the clients must apply. <c>cluster.storage</c> is ignored,
/// because the node always uses SQLite, and <c>cluster.profile</c> is always <c>production</c>.
/// </para>
/// <para>
/// Differences from the simulator: a delayed message waits in its sender, so it is lost if the sender crashes and held
/// while the sender is paused. A full disk fails whole commits, so the node is unavailable until the fault ends.
/// </para>
/// </remarks>
/// <param name="ScenarioPath">A scenario file without a sweep.</param>
/// <param name="Port">The HTTP port.</param>
/// <param name="NodePort">The port for node-to-node traffic.</param>
/// <param name="DataFolder">The node stores its data in a subfolder that has the node's name.</param>
/// <param name="TraceFile">The file for <see cref="NodeTraceFile"/>. Each process needs its own.</param>
internal sealed record ScenarioNodeArguments(
    string ScenarioPath, ulong Seed, NodeId Node, int Port, int NodePort, string DataFolder, string TraceFile)
{
    /// <summary>The line that a node prints to standard output when it has reached the start gate.</summary>
    public const string GateLine = "Waiting at the start gate.";

    /// <summary>The hidden option of the 'node' command that carries these arguments.</summary>
    public const string OptionName = "--scenario-node";

    private static readonly JsonSerializerOptions JsonOptions = new(LiveJson.Options)
    {
        IncludeFields = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Every node of the scenario's cluster section with its HTTP address. Empty for a joining node.</summary>
    public ImmutableArray<(NodeId Node, string Address)> Founders { get; init; } = [];

    /// <summary>The HTTP addresses of the members through which a node joins. Empty for a founder.</summary>
    public ImmutableArray<string> Seeds { get; init; } = [];

    /// <summary>The tokens of a joining node, or null for the scenario's default.</summary>
    public int? Tokens { get; init; }

    /// <summary>The rack of a joining node.</summary>
    public string? Rack { get; init; }

    /// <summary>
    /// If true, the node initializes without touching its ports, data folder or trace file, prints
    /// <see cref="GateLine"/>, and continues when it reads a line from standard input.
    /// </summary>
    public bool WaitsAtStartGate { get; init; }

    /// <summary>Returns the arguments of the dynamokv program, starting with the command name.</summary>
    public string[] ToArguments() => ["node", $"{OptionName}={JsonSerializer.Serialize(this, JsonOptions)}"];

    /// <summary>Parses the value of <see cref="OptionName"/>.</summary>
    /// <exception cref="SettingException">The value is invalid.</exception>
    public static ScenarioNodeArguments Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<ScenarioNodeArguments>(text, JsonOptions)
                ?? throw new JsonException("The value is null.");
        }
        catch (JsonException error)
        {
            throw new SettingException(
                $"The value of {OptionName} is invalid. This option is reserved for the nodes that "
                + $"'dynamokv run FILE --real' starts, so use that command instead. {error.Message}");
        }
    }
}

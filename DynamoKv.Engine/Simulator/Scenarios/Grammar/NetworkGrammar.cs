using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "network" section, which describes the network without faults.</summary>
internal static class NetworkGrammar
{
    private static readonly MappingFieldFactory<NetworkPart> NetworkFields = new(new NetworkPart());
    private static readonly MappingFieldFactory<NetworkLegs> LegFields = new(new NetworkLegs());
    private static readonly MappingFieldFactory<LinkPart> LinkFields = new(new LinkPart([], [], null, null));

    public static MappingCodec<NetworkPart> Network { get; } = new(
        "network", "Network behavior when no fault is active.", NetworkFields.Defaults,
        NetworkOptionField("latency", "One-way latency between nodes.", LatencyGrammar.Latency, net => net.Latency, (net, value) => net with { Latency = value }),
        NetworkOptionField("client", "One-way latency between clients and nodes. Higher values can hide consistency anomalies, such as stale reads.",
            LatencyGrammar.Latency, net => net.Client, (net, value) => net with { Client = value }),
        NetworkOptionField("legs", "Separate latencies for the four message types (W, A, R and S) of the Probabilistically Bounded Staleness (PBS) model.",
            CreateLegsCodec(), net => net.Legs!, (net, value) => net with { Legs = value }),
        NetworkFields.Define("links", "Latency overrides for specific network links.",
            new ListCodec<LinkPart>(CreateLinkCodec(), isBlock: true), part => part.Links, (part, links) => part with { Links = links }),
        NetworkOptionField("bandwidth",
            "Data rate at which each node can send to other nodes, and also receive from them. The basic default is `unlimited`.",
            new KeywordOrValueCodec<long?>(DefaultedField.Unlimited, new NullableCodec<long>(ScalarCodecs.ByteRate)),
            net => net.Bandwidth, (net, value) => net with { Bandwidth = value }) with
        {
            ProductionDefault = ByteRateText.Format(DefaultedField.UsualBandwidth),
        },
        NetworkOptionField("loss", "Percentage of messages lost.", ScalarCodecs.Fraction, net => net.Loss, (net, value) => net with { Loss = value }),
        NetworkOptionField("duplicate", "Percentage of messages delivered twice.", ScalarCodecs.Fraction, net => net.Duplicate, (net, value) => net with { Duplicate = value }),
        NetworkOptionField("order", "Message delivery order. `natural` lets messages overtake each other. `fifo` preserves their order on each link.",
            ScalarCodecs.Choice(("natural", false), ("fifo", true)), net => net.IsFifo, (net, value) => net with { IsFifo = value }))
    {
        IsBlock = true,
        ListOwnStatedFields = part => part.StatedFields,
    };

    private static MappingField<NetworkPart> NetworkOptionField<T>(
        string name, string summary, ScenarioValueCodec<T> shape, Func<NetworkOptions, T> get,
        Func<NetworkOptions, T, NetworkOptions> set) =>
        NetworkFields.Define(name, summary, shape, part => get(part.Options), (part, value) => part with { Options = set(part.Options, value) });

    private static MappingCodec<NetworkLegs> CreateLegsCodec() => new(
        "network.legs", "Latencies of quorum messages.", LegFields.Defaults,
        LegLatencyField("write", "Latency of a write request (W).", legs => legs.Write, (legs, value) => legs with { Write = value }),
        LegLatencyField("ack", "Latency of a write acknowledgement (A).", legs => legs.Acknowledgement, (legs, value) => legs with { Acknowledgement = value }),
        LegLatencyField("read", "Latency of a read request (R).", legs => legs.Read, (legs, value) => legs with { Read = value }),
        LegLatencyField("reply", "Latency of a read response (S).", legs => legs.Reply, (legs, value) => legs with { Reply = value }));

    private static MappingField<NetworkLegs> LegLatencyField(string name, string summary, Func<NetworkLegs, Latency?> get, Func<NetworkLegs, Latency?, NetworkLegs> set) =>
        LegFields.Define<Latency>(name, summary, LatencyGrammar.Latency, legs => get(legs)!, set);

    private static MappingCodec<LinkPart> CreateLinkCodec() => new(
        "network.links", "Latency overrides for specific network links.", LinkFields.Defaults,
        LinkFields.Define("from", "Sending nodes or racks.", NameCodecs.NodesOrRacks, link => link.From, (link, places) => link with { From = places }, isRequired: true),
        LinkFields.Define("to", "Receiving nodes or racks.", NameCodecs.NodesOrRacks, link => link.To, (link, places) => link with { To = places }, isRequired: true),
        LinkFields.Define<Latency>("latency", "Latency of every message on these links.", LatencyGrammar.Latency, link => link.Latency!, (link, value) => link with { Latency = value }),
        LinkFields.Define<Latency>("add", "Extra latency added to each message.",
            LatencyGrammar.Latency, link => link.Added!, (link, value) => link with { Added = value }));
}

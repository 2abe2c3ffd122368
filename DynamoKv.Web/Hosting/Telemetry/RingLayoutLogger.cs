using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Warns once per member if the options specify other tokens or another rack than the ring has.</summary>
internal sealed partial class RingLayoutLogger(ILogger log, NodeSettings settings)
{
    private readonly HashSet<NodeId> _reported = [];

    public void Update(IReadOnlyList<MemberRecord> members)
    {
        var configured = settings.HostOptions.Founders.Select(founder => founder.Member)
            .Prepend(new RingMember(settings.Id, settings.Tokens, settings.Rack))
            .Where(member => member != new RingMember(member.Id));
        foreach (var wanted in configured)
        {
            if (members.FirstOrDefault(member => member.Id == wanted.Id) is { IsInNextRing: true } actual
                && actual.ToRingMember() != wanted && _reported.Add(wanted.Id))
            {
                Differs(log, wanted.Id.Value, Describe(actual.ToRingMember()), Describe(wanted));
            }
        }
    }

    private static string Describe(RingMember member) =>
        $"{CountedNoun.Format(member.Tokens, "token")} and {(member.Rack is null ? "no rack" : $"rack '{member.Rack}'")}";

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} has {Actual} on the ring, but --rack, --tokens or "
        + "--founders specifies {Wanted}. The ring is unchanged. To change it, decommission the node and add it again.")]
    private static partial void Differs(ILogger log, string node, string actual, string wanted);
}

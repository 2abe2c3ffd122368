using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Parses --founders, whose entries have the form id=url[+rack=name][+tokens=count].</summary>
internal static class FounderList
{
    private const string Setting = $"{ServerOptions.SectionName}:Cluster:Founders";

    public static ImmutableArray<Founder> Parse(string[] entries, NodeId self)
    {
        var founders = entries.Select(ParseEntry).ToImmutableArray();
        var ids = founders.Select(founder => founder.Member.Id).ToList();
        if (entries.Where((_, index) => ids.IndexOf(ids[index]) < index).FirstOrDefault() is { } duplicate)
        {
            throw CreateError(duplicate, "a list in which each node appears only once");
        }

        return ids is [] || ids.Contains(self) ? founders : throw new SettingException(
            $"Node {self} is not one of the founders ({string.Join(", ", ids)}). "
            + "To join their cluster, use --seeds instead of --founders.");
    }

    public static string Format(RingMember member, string address) => $"{member.Id}={address}"
        + (member.Rack is null ? "" : $"+rack={Uri.EscapeDataString(member.Rack)}")
        + (member.Tokens == RingMember.DefaultTokens ? "" : $"+tokens={member.Tokens}");

    /// <summary>
    /// Prevents an empty node from creating a cluster by default beyond loopback. A member that has lost its disk would
    /// otherwise create a second cluster, and report existing keys as missing.
    /// </summary>
    public static void RequireClusterChoice(RingMember own, NodeLocation location, bool canJoin)
    {
        if (canJoin && location is { Founders.IsEmpty: true, Seeds.IsEmpty: true }
            && location.FindRemoteAddress() is { } remote)
        {
            var address = NodeAddressRules.IsSpecific(location.Address) ? location.Address : "<URL>";
            throw new SettingException(
                $"Node {own.Id} has no stored membership, and {remote} is not a loopback address, so --seeds or "
                + "--founders is required. If the cluster exists, as after the loss of a disk, list other members in "
                + "--seeds (DynamoKv:Cluster:Seeds). To create a cluster, list all its members in --founders "
                + $"(DynamoKv:Cluster:Founders). A single node names itself: --founders {Format(own, address)}");
        }
    }

    /// <summary>Rejects --rack and --tokens if the list, which the other founders use, says otherwise.</summary>
    public static void RequireDeclared(RingMember own, ImmutableArray<Founder> founders)
    {
        if (founders.FirstOrDefault(founder => founder.Member.Id == own.Id) is { } listed && listed.Member != own)
        {
            throw new SettingException(
                $"The --rack or --tokens option of {own.Id} differs from its entry in --founders. Every founder "
                + $"builds the ring from that list, so on all founders, write the entry as {Format(own, listed.Address)}"
                + ". To return to an existing cluster with an empty disk, use --seeds instead.");
        }
    }

    private static Founder ParseEntry(string entry)
    {
        var parts = entry.Split('+');
        if (parts[0].Split('=', 2) is not [var id, var url] || !NodeSettingsFactory.IsValidId(id)
            || !NodeAddress.TryNormalize(url, out var address))
        {
            throw CreateError(entry, "a list such as node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8082");
        }

        var (member, names) = (new RingMember(new NodeId(id)), new HashSet<string>(StringComparer.Ordinal));
        foreach (var part in parts[1..])
        {
            member = part.Split('=') switch
            {
                ["rack", { Length: > 0 } rack] when names.Add("rack") =>
                    member with { Rack = Uri.UnescapeDataString(rack) },
                ["tokens", var text] when names.Add("tokens") && int.TryParse(text, CultureInfo.InvariantCulture, out var n)
                    && n is >= 1 and <= RingMember.MaxTokens => member with { Tokens = n },
                _ => throw CreateError(entry, "an entry such as node-1=https://10.0.0.1:8081+rack=east+tokens=32, "
                    + $"with 1 to {RingMember.MaxTokens} tokens"),
            };
        }

        return new Founder(member, address);
    }

    private static SettingException CreateError(string entry, string expected) =>
        new(SettingsBinder.FormatInvalidValue(Setting, entry, expected));
}

// A naive reference implementation of the hash ring, with generators for property tests.
using System.Security.Cryptography;
using CsCheck;

namespace DynamoKv.Tests.Ring;

internal static class NaiveRing
{
    public static Gen<RingMember[]> MemberGenerator { get; } =
        Gen.Select(Gen.Int[0, 99], Gen.Select(Gen.Int[1, 6], Gen.Int[0, 4]).Array[1, 12], (salt, members) => members
            .Select((m, i) => new RingMember(new NodeId($"n{salt}-{i}"), m.Item1, m.Item2 == 0 ? null : $"r{m.Item2}"))
            .ToArray());

    public static Gen<RingOptions> OptionsGenerator { get; } =
        Gen.Select(Gen.Int[1, 3], Gen.Int[16, 70], (s, q) => new RingOptions((PartitionStrategy)s, q));

    public static Gen<RingPosition> PositionGenerator { get; } =
        Gen.OneOf(Gen.UInt, Gen.Const(0u), Gen.Const(uint.MaxValue), Gen.UInt.Uniform)
            .Select(p => new RingPosition(p));

    public static Gen<(RingMember[] Members, RingOptions Options, RingPosition Position)> RingAndPositionGenerator { get; } =
        Gen.Select(MemberGenerator, OptionsGenerator, PositionGenerator);

    public static uint Hash(string text) =>
        uint.Parse(
            Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..8],
            NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    public static List<Token> ComputeTokens(IEnumerable<RingMember> members) =>
        [.. from member in members
            from i in Enumerable.Range(0, member.Tokens)
            let token = new Token(new RingPosition(Hash($"{member.Id}:{i}")), member.Id)
            orderby token.Position.Value, token.Node
            select token];

    public static List<NodeId> GetPreferenceList(HashRing ring, RingPosition position, int count)
    {
        var start = ring.Options.Strategy == PartitionStrategy.RandomTokensEqualPartitions
            ? GetPartitionEnd(position, ring.Options.Partitions)
            : position.Value;
        var nodes = NaivePreferenceList.WalkClockwise(ring.Tokens, start);
        return [.. NaivePreferenceList.SpreadAcrossRacks(nodes, node => GetRack(ring, node)).Take(count)];
    }

    private static string GetRack(HashRing ring, NodeId node) =>
        ring.Members.Single(member => member.Id == node).Rack ?? $"alone {node}";

    private static uint GetPartitionEnd(RingPosition position, int partitions)
    {
        var partition = 0;
        while (((partition + 1L) * (1L << 32) / partitions) - 1 < position.Value)
        {
            partition++;
        }

        return (uint)(((partition + 1L) * (1L << 32) / partitions) - 1);
    }
}

// Tests the ring positions of keys and virtual nodes.

namespace DynamoKv.Tests.Ring;

public sealed class RingPositionTests
{
    // The golden values come from `printf '%s' KEY | sha256sum | cut -c1-8`.
    [Theory]
    [InlineData("cart", 0x1c42ddc0)]
    [InlineData("a", 0xca978112)]
    [InlineData("user:42", 0xea3fd43b)]
    [InlineData("ключ-鍵-🗝", 0x360bb925)]
    public void Key_position_is_the_first_four_bytes_of_its_SHA256_hash(string key, uint position) =>
        Assert.Equal(position, RingPosition.OfKey(Key.Of(key)).Value);

    [Theory]
    [InlineData("A", 0, 0xbc5d0fcc)]
    [InlineData("A", 149, 0xfc8f0671)]
    [InlineData("node-1", 7, 0xb41b3058)]
    public void Virtual_node_position_is_the_hash_of_its_node_id_and_index(string node, int index, uint position) =>
        Assert.Equal(position, RingPosition.OfVirtualNode(new NodeId(node), index).Value);

    [Fact]
    public void Hashes_the_longest_possible_key_and_virtual_node_name()
    {
        Assert.Equal(NaiveRing.Hash(new string('k', 1024)), RingPosition.OfKey(Key.Of(new string('k', 1024))).Value);
        Assert.Equal(
            NaiveRing.Hash(new string('n', 63) + ":2147483647"),
            RingPosition.OfVirtualNode(new NodeId(new string('n', 63)), int.MaxValue).Value);
    }

    [Fact]
    public void Rejects_a_negative_virtual_node_index() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => RingPosition.OfVirtualNode(new NodeId("A"), -1));

    [Fact]
    public void Position_cache_handles_keys_with_colliding_hash_codes()
    {
        var (one, other) = KeyHashCollision.Find();
        var third = Key.Of("third");
        Key[] lookups = [one, other, third, one, third, one, other, third, other];

        Assert.Equal(lookups.Select(RingPosition.OfKey), lookups.Select(new PositionCache().GetPosition));
    }

    [Fact]
    public void Position_cache_handles_more_keys_than_it_holds()
    {
        var (one, other) = KeyHashCollision.Find();
        var (cache, random) = (new PositionCache(), new DeterministicRandom(60));
        for (var turn = 0; turn < 3_000; turn++)
        {
            Key[] keys = [one, other, one, .. Enumerable.Range(3, 29).Select(_ => Key.Of($"{random.NextInt32(25_000)}"))];

            Assert.Equal(keys.Select(RingPosition.OfKey), keys.Select(cache.GetPosition));
        }
    }
}

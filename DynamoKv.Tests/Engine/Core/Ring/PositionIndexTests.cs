// Checks the ring position index against a linear search.
using CsCheck;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Ring;

public sealed class PositionIndexTests
{
    private static readonly Gen<uint> PositionGenerator = Gen.OneOf(
        Gen.UInt.Uniform, Gen.UInt[0, 3], Gen.UInt[uint.MaxValue - 3, uint.MaxValue], Gen.UInt[0, 15].Select(first => first << 28));

    [Fact]
    public void Finds_the_nearest_position_clockwise_from_the_target() =>
        Gen.Select(PositionGenerator.Array[0, 40], PositionGenerator).ForAll(
            (positions, other) =>
            {
                Array.Sort(positions);
                var index = new PositionIndex(positions);
                return positions.Append(other).SelectMany(at => new[] { at - 1, at, at + 1 }).All(target =>
                    index.FirstAtOrAfter(new RingPosition(target)) == Math.Max(0, Array.FindIndex(positions, one => one >= target)));
            },
            iter: PropertyIterations.Default);
}

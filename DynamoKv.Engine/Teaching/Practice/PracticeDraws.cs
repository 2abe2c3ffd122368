namespace DynamoKv.Engine.Practice;

/// <summary>The random draws that the generators share. Graded homework depends on their exact results.</summary>
internal static class PracticeDraws
{
    /// <summary>Returns an integer from <paramref name="min"/> to <paramref name="max"/>, inclusive.</summary>
    public static int Between(this DeterministicRandom random, int min, int max) =>
        min + random.NextInt32(max - min + 1);

    /// <summary>Returns ring positions in random order, far enough apart for their labels not to overlap.</summary>
    public static RingPosition[] Positions(this DeterministicRandom random, int count, int minGap)
    {
        var padding = minGap - 1;
        var rotation = random.NextInt32(PaperNotation.RingSize);
        var packed = random.Shuffled(Enumerable.Range(0, PaperNotation.RingSize - (count * padding)))[..count].Order();
        return random.Shuffled(packed.Select((position, index) =>
            new RingPosition((uint)((position + (index * padding) + rotation) % PaperNotation.RingSize))));
    }
}

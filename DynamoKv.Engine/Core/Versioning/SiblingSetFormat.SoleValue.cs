// The set that most are, written and checked without objects: one version that is no tombstone.
namespace DynamoKv.Engine.Versioning;

internal static partial class SiblingSetFormat
{
    /// <summary>The set of one such version, as its bytes.</summary>
    /// <param name="context">Its past; null: the clock of the version that it replaces.</param>
    public static SiblingSet SoleValue(Dot dot, VectorClock? context, SoleVersion replaced, Instant writtenAt, WriteContent content)
    {
        VectorClock.CheckDot(dot, nameof(dot));
        var attributes = VersionAttributes.Of(content, writtenAt);
        var bound = 1 + CanonicalWriter.MaxVarintBytes + HeadBound(context?.Count ?? replaced.MostPairs, attributes);
        var head = new CanonicalWriter(bound <= OnStack ? stackalloc byte[bound] : new byte[bound]);
        head.Byte(Version);
        head.Number(1);
        head.Dot(dot);
        if (context is null)
        {
            replaced.WriteClock(ref head);
        }
        else
        {
            head.Clock(context);
        }

        attributes.Write(ref head);
        head.Number(content.Value.Length);
        return SiblingSet.OfSoleValue([.. head.Written, .. content.Value.Span], content.Value.Length);
    }

    /// <summary>Checks such a set and gives the length of its value; null: it is another set, or none.</summary>
    private static int? BytesOfSoleValue(ReadOnlySpan<byte> bytes)
    {
        var reader = new CanonicalReader(bytes, Subject);
        if (ReadCount(ref reader) != 1)
        {
            return null;
        }

        reader.Dot();
        if (!reader.TryPassClock())
        {
            return null;
        }

        var isValue = !VersionAttributes.Read(ref reader).IsTombstone;
        return isValue && reader.Number(0, "the length of a value") == reader.Left ? reader.Left : null;
    }
}

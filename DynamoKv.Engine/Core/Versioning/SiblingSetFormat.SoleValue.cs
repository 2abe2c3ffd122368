// The set that most are, written and checked without objects: one version, a text that lives until it is deleted.
namespace DynamoKv.Engine.Versioning;

internal static partial class SiblingSetFormat
{
    /// <summary>The set of one such version, as its bytes.</summary>
    /// <param name="context">Its past; null: the clock of the version that it replaces.</param>
    public static SiblingSet SoleText(Dot dot, VectorClock? context, SoleVersion replaced, Instant writtenAt, ReadOnlySpan<byte> text)
    {
        VectorClock.CheckDot(dot, nameof(dot));
        var bound = (((context?.Count ?? replaced.MostPairs) + 1) * CanonicalWriter.MaxEntryBytes) + (4 * CanonicalWriter.MaxVarintBytes);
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

        head.Time(writtenAt);
        head.Byte(PlainTextFlag);
        head.Number(text.Length);
        return SiblingSet.OfSoleText([.. head.Written, .. text], text.Length);
    }

    /// <summary>Checks such a set and gives the length of its text; null: it is another set, or none.</summary>
    private static int? BytesOfSoleText(ReadOnlySpan<byte> bytes)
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

        reader.Time("the time of a version");
        var isText = reader.Byte("the flags of a version") == PlainTextFlag;
        return isText && reader.Number(0, "the length of a value") == reader.Left ? reader.Left : null;
    }
}

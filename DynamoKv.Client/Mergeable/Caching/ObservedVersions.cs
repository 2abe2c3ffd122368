using System.Buffers.Text;

namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>The version vector in a context, which distinguishes a deleted key from a stale read.</summary>
internal sealed class ObservedVersions
{
    private const byte ContextFormat = 1;

    private readonly ActorCounts _counters;

    private ObservedVersions(ActorCounts counters) => _counters = counters;

    public static ObservedVersions None { get; } = new(ActorCounts.Empty);

    /// <summary>Decodes a context. Returns null for an unknown format, such as that of a fake client.</summary>
    public static ObservedVersions? Decode(KeyContext? context)
    {
        if (context?.Token is not { } token || !Base64Url.IsValid(token))
        {
            return null;
        }

        try
        {
            using var reader = new BinaryReader(new MemoryStream(Base64Url.DecodeFromChars(token)));
            return reader.ReadByte() == ContextFormat ? Read(reader) : null;
        }
        catch (Exception error) when (error is IOException or FormatException)
        {
            return null;
        }
    }

    public bool IsEmpty => _counters.IsEmpty;

    public bool Dominates(ObservedVersions other) => _counters.Dominates(other._counters);

    public ObservedVersions Including(ObservedVersions? other) =>
        other is null ? this : new(_counters.Max(other._counters));

    /// <summary>Adds a write. Its context omits the write itself if the key has unread siblings.</summary>
    public ObservedVersions Including(WriteResponse write) => Including(Decode(write.Context)).Including(
        write.Dot?.Split(':') is [var node, var text] && long.TryParse(text, CultureInfo.InvariantCulture, out var count)
            ? new ObservedVersions(ActorCounts.Empty.With(node, count))
            : null);

    private static ObservedVersions Read(BinaryReader reader)
    {
        _ = reader.ReadString(); // The fastest replica.
        var (entries, hasTimes) = Math.DivRem(reader.Read7BitEncodedInt64(), 2);
        var counters = ActorCounts.Empty;
        for (var entry = 0; entry < entries; entry++)
        {
            var (node, incarnation) = (reader.ReadString(), reader.Read7BitEncodedInt64());
            counters = counters.With($"{node}/{incarnation}", reader.Read7BitEncodedInt64());
            if (hasTimes == 1)
            {
                _ = reader.Read7BitEncodedInt64();
            }
        }

        return new(counters);
    }
}

using System.Buffers;
using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The context that a client receives with a read and sends back with a write (Dynamo paper, sections 4.4 and 5). Its
/// opaque text form is the unpadded base64url encoding of a format version, the replica and the clock.
/// </summary>
/// <param name="Clock">The writes that the client has seen.</param>
/// <param name="FastestReplica">The first node to respond, which may coordinate the next write, or null.</param>
public sealed record CausalContext(VectorClock Clock, NodeId? FastestReplica)
{
    public const int MaxEntries = 256;

    /// <summary>The maximum length of an encoded context. Longer input is rejected without decoding.</summary>
    public const int MaxTextLength = ((MaxBytes * 4) + 2) / 3;

    private const byte FormatVersion = 1;
    private const int MaxStackBytes = 1024;
    private const int MaxBytes = 1 + CanonicalWriter.MaxNodeBytes + CanonicalWriter.MaxVarintBytes
        + (MaxEntries * CanonicalWriter.MaxEntryBytes);

    private const string RecoveryAdvice = "Read the key again and use the context from that response.";

    private int MaxEncodedSize =>
        1 + CanonicalWriter.MaxNodeBytes + CanonicalWriter.MaxVarintBytes
        + (Clock.Count * CanonicalWriter.MaxEntryBytes);

    /// <summary>Encodes the context as text for a client.</summary>
    /// <exception cref="InvalidOperationException">The clock exceeds <see cref="MaxEntries"/>.</exception>
    public string Encode() =>
        Base64Url.EncodeToString(Write(MaxEncodedSize <= MaxStackBytes ? stackalloc byte[MaxEncodedSize] : new byte[MaxEncodedSize]));

    /// <summary>Writes the encoded context as ASCII without allocating a string.</summary>
    /// <exception cref="InvalidOperationException">The clock exceeds <see cref="MaxEntries"/>.</exception>
    public void Encode(IBufferWriter<byte> to)
    {
        var bytes = Write(MaxEncodedSize <= MaxStackBytes ? stackalloc byte[MaxEncodedSize] : new byte[MaxEncodedSize]);
        to.Advance(Base64Url.EncodeToUtf8(bytes, to.GetSpan(Base64Url.GetEncodedLength(bytes.Length))));
    }

    /// <summary>Decodes a context from a client. On failure, the error explains how to recover.</summary>
    public static bool TryDecode(
        string? text, [NotNullWhen(true)] out CausalContext? context, [NotNullWhen(false)] out string? error)
    {
        context = null;
        error = text switch
        {
            null or "" => $"The context is empty. {RecoveryAdvice}",
            { Length: > MaxTextLength } => $"The context is longer than {MaxTextLength:N0} characters. {RecoveryAdvice}",
            _ => null,
        };
        if (error is null && !TryRead(text!, out context))
        {
            error = $"The context is malformed. {RecoveryAdvice}";
        }

        return context is not null;
    }

    private ReadOnlySpan<byte> Write(Span<byte> buffer)
    {
        if (Clock.Count > MaxEntries)
        {
            throw new InvalidOperationException(
                $"A context can hold at most {MaxEntries} vector clock entries, but this one has {Clock.Count}.");
        }

        var writer = new CanonicalWriter(buffer);
        writer.WriteByte(FormatVersion);
        writer.WriteShortAscii(FastestReplica?.Value ?? "");
        writer.WriteClock(Clock);
        return writer.WrittenSpan;
    }

    private static bool TryRead(string text, out CausalContext? context)
    {
        context = null;
        try
        {
            var bytes = Base64Url.DecodeFromChars(text);
            // The decoder tolerates padding, whitespace and extra bits, but a context must have exactly one encoding.
            context = Base64Url.EncodeToString(bytes) == text ? Read(bytes) : null;
        }
        catch (FormatException)
        {
            // The details do not matter, because the client's only remedy is to read the key again.
        }

        return context is not null;
    }

    private static CausalContext Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CanonicalReader(bytes, "context");
        if (reader.ReadByte("the format version") != FormatVersion)
        {
            throw reader.CreateFormatException("the format version is not supported", position: 0);
        }

        var length = reader.ReadByte("the length of the replica's name");
        NodeId? fastest = length == 0 ? null : reader.ReadNodeId(length, "the replica's name");
        var clock = reader.ReadClock(MaxEntries);
        reader.EnsureEndOfInput();
        return new CausalContext(clock, fastest);
    }
}

namespace DynamoKv.Web.Api;

/// <summary>
/// The line of a batch that most are: op and key, and where they belong value and context, all without escapes. Whatever
/// else a line says, or says wrong, is left to <see cref="BatchLine.Parse"/>.
/// </summary>
internal static class PlainLine
{
    /// <summary>Reads a line; null: it is not plain.</summary>
    public static BatchLine? TryParse(ReadOnlySpan<byte> line)
    {
        var json = new PlainObject(line);
        var parts = default(Parts);
        while (json.TryRead(out var name, out var text))
        {
            if (!parts.TryKeep(name, text))
            {
                return null; // unknown, for the second time, or to be refused
            }
        }

        return json.TryEnd() && parts is { Kind: { } kind, Key: { } key, Fit: true }
            ? new BatchLine(kind, key, parts.Value is null ? null : new WriteContent(parts.Value, WriteContent.TextContentType), parts.Context)
            : null;
    }

    private static OperationKind? KindOf(ReadOnlySpan<byte> word) =>
        word.SequenceEqual("put"u8) ? OperationKind.Put
        : word.SequenceEqual("get"u8) ? OperationKind.Get
        : word.SequenceEqual("delete"u8) ? OperationKind.Delete
        : null;

    private struct Parts
    {
        public OperationKind? Kind;
        public Key? Key;
        public byte[]? Value;
        public CausalContext? Context;

        public readonly bool Fit => Kind == OperationKind.Put ? Value is not null : Value is null && (Kind == OperationKind.Delete || Context is null);

        public bool TryKeep(ReadOnlySpan<byte> name, ReadOnlySpan<byte> text)
        {
            if (name.SequenceEqual("op"u8))
            {
                return Kind is null && (Kind = KindOf(text)) is not null;
            }

            if (name.SequenceEqual("key"u8))
            {
                return Key is null && Engine.Primitives.Key.TryRead(text, out var key) && (Key = key) is not null;
            }

            if (name.SequenceEqual("value"u8))
            {
                return Value is null && text.Length <= RequestBody.MaxValueBytes && (Value = text.ToArray()) is not null;
            }

            return name.SequenceEqual("context"u8) && Context is null && CausalContext.TryDecode(Encoding.UTF8.GetString(text), out Context, out _);
        }
    }
}

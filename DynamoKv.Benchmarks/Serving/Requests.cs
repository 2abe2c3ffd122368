// The requests of the load tool, as bytes.

using System.Buffers;
using System.Buffers.Text;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Makes the bytes of a request from its number. No two puts of a round write the same value: a store may skip a
/// write of equal bytes.
/// </summary>
internal delegate ReadOnlyMemory<byte> RequestMaker(long number);

/// <summary>The requests of the load tool.</summary>
internal static class Requests
{
    /// <summary>How many keys the load is spread over.</summary>
    public const int Keys = 10_000;

    private const int ValueLength = 100;

    private static readonly byte[] EmptyLine =
        Bytes($"{{\"op\":\"put\",\"key\":\"{Key(0)}\",\"value\":\"{Value(0)}\"}}\n");

    private static readonly int KeyAt = EmptyLine.AsSpan().IndexOf((byte)'0');
    private static readonly int ValueAt = EmptyLine.AsSpan().IndexOf(Bytes(Value(0)));

    /// <summary>How long each line of the batch stream is.</summary>
    public static int BatchLineBytes => EmptyLine.Length;

    /// <summary>Puts of our own API, and of the bare server that imitates it.</summary>
    public static ReadOnlyMemory<byte> Put(long number) => Put(number, Keys, ValueLength);

    /// <summary>Puts spread over so many keys, of values that have so many bytes.</summary>
    public static RequestMaker PutsOver(int keys, int bytes = ValueLength) => number => Put(number, keys, bytes);

    /// <summary>Gets spread over so many keys.</summary>
    public static RequestMaker GetsOver(int keys) => number => Get(number, keys);

    private static ReadOnlyMemory<byte> Put(long number, int keys, int bytes)
    {
        var body = "{\"value\":\"" + Value(number, bytes) + "\"}";
        return Bytes($"PUT /api/v1/data/{Key(number, keys)} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\n\r\n{body}");
    }

    /// <summary>Gets of our own API.</summary>
    public static ReadOnlyMemory<byte> Get(long number) => Get(number, Keys);

    private static ReadOnlyMemory<byte> Get(long number, int keys) =>
        Bytes($"GET /api/v1/data/{Key(number, keys)} HTTP/1.1\r\nHost: localhost\r\n\r\n");

    /// <summary>Puts through etcd's JSON gateway.</summary>
    public static ReadOnlyMemory<byte> EtcdPut(long number) =>
        Etcd("put", $"{{\"key\":\"{Base64(Key(number))}\",\"value\":\"{Base64(Value(number))}\"}}");

    /// <summary>Linearizable gets through etcd's JSON gateway: what it answers unless told otherwise.</summary>
    public static ReadOnlyMemory<byte> EtcdGet(long number) => Etcd("range", $"{{\"key\":\"{Base64(Key(number))}\"}}");

    /// <summary>Writes a line of the batch stream, of <see cref="BatchLineBytes"/>, without making texts.</summary>
    public static void BatchLine(Span<byte> line, long number, int keys)
    {
        EmptyLine.CopyTo(line);
        Utf8Formatter.TryFormat(KeyNumber(number, keys), line[KeyAt..], out _, new StandardFormat('D', 8));
        Utf8Formatter.TryFormat(number, line[ValueAt..], out _, new StandardFormat('x', 16));
    }

    /// <summary>A SET of redis.</summary>
    public static string RedisSet(long number)
    {
        var (key, value) = (Key(number), Value(number));
        return $"*3\r\n$3\r\nSET\r\n${key.Length}\r\n{key}\r\n${value.Length}\r\n{value}\r\n";
    }

    // Neighbours in time are no neighbours on the disk.
    private static ulong KeyNumber(long number, int keys) => (ulong)number * 7_919 % (ulong)keys;

    private static string Key(long number, int keys = Keys) =>
        string.Create(CultureInfo.InvariantCulture, $"key:{KeyNumber(number, keys):D8}");

    private static string Value(long number, int bytes = ValueLength) =>
        number.ToString("x16", CultureInfo.InvariantCulture).PadRight(bytes, '.');

    private static ReadOnlyMemory<byte> Etcd(string what, string body) =>
        Bytes($"POST /v3/kv/{what} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\n\r\n{body}");

    private static string Base64(string text) => Convert.ToBase64String(Encoding.ASCII.GetBytes(text));

    private static byte[] Bytes(string text) => Encoding.ASCII.GetBytes(text);
}

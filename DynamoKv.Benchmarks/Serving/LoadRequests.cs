namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Builds the keys and values of every benchmark, and the raw requests for DynamoKv. A put has no context, so it
/// replaces the versions that its coordinator stores. Puts that all go to one replica therefore create no siblings.
/// </summary>
internal static class LoadRequests
{
    private const int ValueLength = 100;

    /// <summary>The keys of the benchmarks whose data fits in the memtable.</summary>
    public static KeySequence HotKeys { get; } = new(10_000);

    public static PutTemplate BatchLine { get; } =
        new((key, value) => $"{{\"op\":\"put\",\"key\":\"{key}\",\"value\":\"{value}\"}}\n");

    /// <summary>Builds puts of the hot keys for DynamoKv or the baseline server.</summary>
    public static LoadRequestFactory BuildPut { get; } = CreatePutFactory(HotKeys);

    /// <summary>Builds gets of the hot keys.</summary>
    public static LoadRequestFactory BuildGet { get; } = CreateGetFactory(HotKeys);

    public static LoadRequestFactory CreatePutFactory(KeySequence keys, int bytes = ValueLength) => number =>
        BuildJsonRequest(
            $"PUT {FormatPath(FormatKey(keys.GetIndex(number)))}",
            $"{{\"value\":\"{FormatValue(number, bytes)}\"}}");

    public static LoadRequestFactory CreateGetFactory(KeySequence keys) =>
        number => BuildBareGet(FormatPath(FormatKey(keys.GetIndex(number))));

    public static LoadRequestFactory CreateBatchFactory(KeySequence keys, int puts) => BatchLine.CreateFactory(
        FormatHead("POST /api/v1/data:batch", "application/x-ndjson", puts * BatchLine.Length), puts, "", keys);

    public static LoadRequestFactory CreateGetBatchFactory(KeySequence keys, int gets) => number => BuildBatch(
        "", Enumerable.Range(0, gets).Select(
            line => $"{{\"op\":\"get\",\"key\":\"{FormatKey(keys.GetIndex((number * gets) + line))}\"}}\n"));

    public static byte[] BuildJsonRequest(string methodAndPath, string body) =>
        BuildRequest(methodAndPath, "application/json", body);

    public static byte[] BuildBatch(string query, IEnumerable<string> lines) =>
        BuildRequest($"POST /api/v1/data:batch{query}", "application/x-ndjson", string.Concat(lines));

    public static byte[] BuildRequest(string methodAndPath, string type, string body) =>
        Encoding.ASCII.GetBytes(FormatHead(methodAndPath, type, body.Length) + body);

    public static byte[] BuildBareGet(string path) =>
        Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n");

    public static string FormatKey(int index) => string.Create(CultureInfo.InvariantCulture, $"user:{index:D8}/cart");

    /// <summary>Returns the path of a key, escaped as the .NET client escapes it.</summary>
    public static string FormatPath(string key) => "/api/v1/data/" + Uri.EscapeDataString(key);

    public static string FormatValue(long number, int bytes = ValueLength) =>
        number.ToString("x16", CultureInfo.InvariantCulture).PadRight(bytes, '.');

    private static string FormatHead(string methodAndPath, string type, int length) =>
        $"{methodAndPath} HTTP/1.1\r\nHost: localhost\r\nContent-Type: {type}\r\nContent-Length: {length}\r\n\r\n";
}

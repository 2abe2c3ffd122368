using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Generates pipelined write load, without waiting for each response.</summary>
internal static class PipelinedLoadGenerator
{
    private const int StreamCount = 4;
    private const int LinesPerChunk = 500;

    private static ReadOnlySpan<byte> FinalChunkMarker => "0\r\n\r\n"u8;

    /// <summary>Streams puts to the batch endpoint of one node and counts the results with status 200.</summary>
    public static async Task<LoadRoundResult> RunBatchAsync(int port, TimeSpan length)
    {
        var watch = Stopwatch.StartNew();
        var streams = await Task.WhenAll(
            Enumerable.Range(0, StreamCount).Select(_ => Task.Run(() => RunStreamAsync(port, watch, length))));
        return new LoadRoundResult(
            streams.Sum(one => one.Done), streams.Sum(one => one.Failed), watch.Elapsed.TotalSeconds, []);
    }

    private static async Task<(long Done, long Failed)> RunStreamAsync(int port, Stopwatch watch, TimeSpan duration)
    {
        var first = Stopwatch.GetTimestamp() ^ Environment.CurrentManagedThreadId;
        using var socket = await ConnectAsync(port);
        await SendAsync(socket, "POST /api/v1/data:batch HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n");
        var reading = Task.Run(() => CountResultsAsync(socket, "\"status\":200", "\"status\":"));
        var length = LinesPerChunk * LoadRequests.BatchLine.Length;
        var head = $"{length:x}\r\n";
        var chunk = Encoding.ASCII.GetBytes($"{head}{new string(' ', length)}\r\n");
        for (var sent = 0L; watch.Elapsed < duration; sent += LinesPerChunk)
        {
            LoadRequests.BatchLine.Fill(chunk.AsSpan(head.Length, length), first + sent, LoadRequests.HotKeys);
            await SendAsync(socket, chunk);
        }

        await SendAsync(socket, "0\r\n\r\n");
        return await reading;
    }

    /// <summary>Counts the successful and failed results, even if a line is split across socket reads.</summary>
    private static async Task<(long Done, long Failed)> CountResultsAsync(Socket socket, string successMarker, string resultMarker)
    {
        var (goodBytes, anyBytes) = (Encoding.ASCII.GetBytes(successMarker), Encoding.ASCII.GetBytes(resultMarker));
        var buffer = new byte[256 * 1024];
        var (carriedOver, successes, all, end) = (0, 0L, 0L, new byte[FinalChunkMarker.Length]);
        while (true)
        {
            var read = await socket.ReceiveAsync(buffer.AsMemory(carriedOver));
            var length = carriedOver + read;
            var isEnd = read == 0 || EndsWithLastChunk(end, buffer.AsSpan(carriedOver, read));
            var whole = isEnd ? length : buffer.AsSpan(0, length).LastIndexOf((byte)'\n') + 1;
            successes += buffer.AsSpan(0, whole).Count(goodBytes);
            all += buffer.AsSpan(0, whole).Count(anyBytes);
            if (isEnd)
            {
                return (successes, all - successes);
            }

            buffer.AsSpan(whole, length - whole).CopyTo(buffer);
            carriedOver = length - whole;
        }
    }

    /// <summary>
    /// Returns true if the data ends with the last HTTP chunk. The tail of earlier reads is kept because the chunk may
    /// be split across reads.
    /// </summary>
    private static bool EndsWithLastChunk(Span<byte> end, ReadOnlySpan<byte> read)
    {
        var taken = read[Math.Max(0, read.Length - end.Length)..];
        end[taken.Length..].CopyTo(end);
        taken.CopyTo(end[^taken.Length..]);
        return end.SequenceEqual(FinalChunkMarker);
    }

    private static async Task<Socket> ConnectAsync(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port));
        return socket;
    }

    private static Task SendAsync(Socket socket, string text) => SendAsync(socket, Encoding.ASCII.GetBytes(text));

    private static async Task SendAsync(Socket socket, ReadOnlyMemory<byte> rest)
    {
        while (rest.Length > 0)
        {
            rest = rest[await socket.SendAsync(rest)..];
        }
    }
}

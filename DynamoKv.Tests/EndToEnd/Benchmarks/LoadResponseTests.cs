using DynamoKv.Benchmarks.Serving;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests that the load generator counts only successful operations, and only in complete responses.</summary>
public sealed class LoadResponseTests
{
    [Theory]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}", 1)]
    [InlineData("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n", 1)]
    [InlineData("HTTP/1.1 300 Multiple Choices\r\nContent-Length: 2\r\n\r\n{}", 0)]
    [InlineData("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n", 0)]
    public void A_single_request_succeeds_only_with_status_200(string response, int succeeded) =>
        AssertCount(succeeded, response, bytes => HttpResponses.ReadSingle(bytes));

    [Fact]
    public void A_batch_counts_its_successful_lines_even_across_chunks()
    {
        string[] chunks = ["{\"status\":200}\n{\"status\":503}\n{\"stat", "us\":200}\n", ""];
        var body = string.Concat(chunks.Select(chunk => $"{chunk.Length:x}\r\n{chunk}\r\n"));

        AssertCount(
            2, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + body, bytes => HttpResponses.ReadBatch(bytes));
    }

    [Theory]
    [InlineData("+OK\r\n+OK\r\n*2\r\n:1\r\n:2\r\n", 2)]
    [InlineData("+OK\r\n-OOM\r\n*2\r\n:1\r\n:1\r\n", 1)]
    [InlineData("+OK\r\n+OK\r\n*2\r\n:1\r\n:0\r\n", 0)]
    [InlineData("+OK\r\n+OK\r\n-ERR unknown command\r\n", 0)]
    public void A_Valkey_write_succeeds_only_when_a_replica_has_synced_it(string replies, int succeeded) =>
        AssertCount(succeeded, replies, bytes => ValkeyResponses.ReadSets(bytes, 2));

    [Theory]
    [InlineData("$2\r\nab\r\n", 1)]
    [InlineData("$-1\r\n", 0)]
    [InlineData("-LOADING\r\n", 0)]
    public void A_Valkey_get_succeeds_only_with_a_value(string reply, int succeeded) =>
        AssertCount(succeeded, reply, bytes => ValkeyResponses.ReadGet(bytes));

    private static void AssertCount(int expected, string response, Func<byte[], int?> read)
    {
        var bytes = Encoding.ASCII.GetBytes(response);
        Assert.All(Enumerable.Range(1, bytes.Length - 1), length => Assert.Null(read(bytes[..length])));
        Assert.Equal(expected, read(bytes));
    }
}

// Tests clients that do not send and read at the same time.
using System.Net.Sockets;
using System.Text.Json.Nodes;

namespace DynamoKv.Tests.Api.Http;

public sealed class HalfDuplexTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    [Slow]
    [Fact]
    public async Task A_client_that_sends_a_large_batch_before_reading_receives_every_result()
    {
        // Invalid lines put no load on the cluster, but their results echo the long keys and fill the socket buffers.
        var keys = Enumerable.Range(0, 40_000).Select(number => $"{number:D1000}").ToList();
        using var client = new HttpClient { BaseAddress = server.ClientOptions.BaseAddress };
        using var lines = ServerFixture.CreateTextContent(string.Concat(keys.Select(key => $"{{\"op\":\"put\",\"key\":\"{key}\"}}\n")), "application/x-ndjson");

        using var response = await client.PostAsync("/api/v1/data:batch", lines, TestContext.Current.CancellationToken);

        var results = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.Equal(keys, results.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => (string?)JsonNode.Parse(line)!["key"]));
    }

    [Slow]
    [Theory]
    [InlineData(1)]
    [InlineData(3_000)] // More than the server keeps in flight, so it is spooling when the client pauses.
    public async Task A_client_that_declares_a_length_can_wait_for_results_before_it_sends_more(int lineCount)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var lines = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("{\"op\":\"put\"}\n", lineCount)));
        using var connection = new TcpClient();
        var address = server.ClientOptions.BaseAddress;
        await connection.ConnectAsync(address.Host, address.Port, timeout.Token);
        var stream = connection.GetStream();
        using var response = new StreamReader(stream);
        // An HTTP/1.0 response has no chunk headers between its lines.
        await stream.WriteAsync(Encoding.ASCII.GetBytes(
            "POST /api/v1/data:batch HTTP/1.0\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\n"
            + $"Content-Length: {2 * lines.Length}\r\n\r\n"), timeout.Token);

        for (var round = 0; round < 2; round++)
        {
            await stream.WriteAsync(lines, timeout.Token);
            for (var received = 0; received < lineCount;)
            {
                var line = await response.ReadLineAsync(timeout.Token);
                Assert.NotNull(line);
                received += line.StartsWith('{') ? 1 : 0;
            }
        }

        Assert.Null(await response.ReadLineAsync(timeout.Token));
    }
}

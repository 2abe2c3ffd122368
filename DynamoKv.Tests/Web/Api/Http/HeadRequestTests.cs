// Tests that a HEAD request for a page gets the same response as GET, without the body.
using System.Net;
using DynamoKv.Tests.Hosting;

namespace DynamoKv.Tests.Api.Http;

public sealed class HeadRequestTests
{
    [Fact]
    public async Task Pages_return_the_same_status_and_content_type_for_HEAD_and_GET()
    {
        await using var server = await RealServer.StartAsync();
        using var client = new HttpClient();
        foreach (var (path, status) in new[] { ("/", HttpStatusCode.OK), ("/lab/main", HttpStatusCode.OK), ("/nothing", HttpStatusCode.NotFound) })
        {
            using var head = await client.SendAsync(new HttpRequestMessage(HttpMethod.Head, server.Address + path), TestContext.Current.CancellationToken);
            using var get = await client.GetAsync(server.Address + path, TestContext.Current.CancellationToken);

            Assert.Equal((status, status), (head.StatusCode, get.StatusCode));
            Assert.Equal(get.Content.Headers.ContentType, head.Content.Headers.ContentType);
            Assert.Empty(await head.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken));
        }
    }
}

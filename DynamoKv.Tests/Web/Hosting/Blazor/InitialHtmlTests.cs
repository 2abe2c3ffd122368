// Tests the initial HTML document that the server sends to a browser.
using DynamoKv.Tests.Api;

namespace DynamoKv.Tests.Hosting.Blazor;

public sealed class InitialHtmlTests(SharedServer server)
{
    [Fact]
    public async Task Initial_HTML_contains_the_app_shell_and_no_external_resources()
    {
        var reply = await server.GetAsync("/", ("Accept", "text/html"));
        var page = Encoding.UTF8.GetString(reply.Body);

        Assert.Equal((200, "text/html"), (reply.Status, reply.MediaType));
        Assert.Contains("Starting the cluster", page, StringComparison.Ordinal);
        Assert.Contains("_framework/blazor.web", page, StringComparison.Ordinal);
        Assert.DoesNotContain("src=\"http", page, StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"http", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unknown_URL_returns_the_app_shell_with_status_404()
    {
        var reply = await server.GetAsync("/nowhere/at/all", ("Accept", "text/html"));
        Assert.Equal((404, "text/html"), (reply.Status, reply.MediaType));
        Assert.Contains("Starting the cluster", Encoding.UTF8.GetString(reply.Body), StringComparison.Ordinal);
    }
}

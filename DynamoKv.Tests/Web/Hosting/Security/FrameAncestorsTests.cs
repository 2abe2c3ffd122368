// Tests the setting that lets other sites show the pages in a frame.
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Hosting;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class FrameAncestorsTests
{
    [Slow]
    [Fact]
    public async Task Listed_sites_may_frame_the_pages_but_not_the_API()
    {
        using var server = new EmbeddableServer();

        var page = (await server.GetAsync("/lab/main")).Headers;
        var api = (await server.GetAsync("/api/v1/ring")).Headers;

        Assert.Contains(
            "frame-ancestors https://lms.example http://*.example.org:8000;",
                page["Content-Security-Policy"], StringComparison.Ordinal);
        Assert.DoesNotContain("'none'; object-src", page["Content-Security-Policy"], StringComparison.Ordinal);
        Assert.False(page.ContainsKey("X-Frame-Options"));
        Assert.Contains("frame-ancestors 'none'", api["Content-Security-Policy"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*")]
    [InlineData("https://*")]
    [InlineData("https:")]
    [InlineData("lms.example")]
    [InlineData("ftp://lms.example")]
    [InlineData("https://lms.example/course")]
    [InlineData("https://user@lms.example")]
    [InlineData("https://lms.example:99999")]
    [InlineData("https://lms.example\n")]
    [InlineData("https://lms.example; script-src *")]
    public void Rejects_an_entry_that_is_not_an_origin(string setting) => Assert.Contains(
        "DynamoKv:Security:FrameAncestors",
        Assert.Throws<SettingException>(() => FrameAncestorsReader.Read(setting)).Message, StringComparison.Ordinal);

    private sealed class EmbeddableServer : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Security:FrameAncestors", "https://lms.example/; http://*.example.org:8000");
        }
    }
}

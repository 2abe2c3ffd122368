// Tests request bodies in the text encodings that other programs produce.
using DynamoKv.Tests.Texts;

namespace DynamoKv.Tests.Api.Http;

public sealed class RequestEncodingTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    /// <summary>PowerShell and .NET programs often write a byte order mark, and some write UTF-16.</summary>
    [Slow]
    [Fact]
    public async Task Accepts_a_body_with_a_byte_order_mark()
    {
        foreach (var form in TextFileVariant.All)
        {
            using var body = new ByteArrayContent(form.Encode("{\"value\":", $"\"k\u00E4se {form.LineEnding.Length}\"}}")) { Headers = { ContentType = new("application/json") } };
            Assert.Equal(200, (await server.SendAsync(HttpMethod.Put, "/api/v1/data/marked", body)).Status);
            Assert.Equal($"k\u00E4se {form.LineEnding.Length}", (await server.GetAsync("/api/v1/data/marked"))["value"].GetString());
        }
    }

    [Fact]
    public async Task Rejects_invalid_utf8_and_reports_the_offending_byte()
    {
        using var body = new ByteArrayContent(Encoding.Latin1.GetBytes("{\"value\":\"k\u00E4se\"}")) { Headers = { ContentType = new("application/json") } };
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/ansi", body)).AssertProblem(400, "not valid UTF-8", "0xE4", "column 12");
    }

    [Theory]
    [InlineData("?Raw=True")]
    [InlineData("?raw=true")]
    public async Task Query_parameters_are_case_insensitive(string query)
    {
        await server.PutAsync("/api/v1/data/capitals?W=2", new { value = "v" });
        Assert.Equal("v", (await server.GetAsync("/api/v1/data/capitals" + query)).Text);
    }
}

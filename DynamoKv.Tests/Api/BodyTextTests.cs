// Bodies as other programs write them.
using DynamoKv.Tests.Texts;

namespace DynamoKv.Tests.Api;

public sealed class BodyTextTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    /// <summary>PowerShell and .NET programs write a mark, and some write UTF-16.</summary>
    [Fact]
    public async Task A_body_may_have_a_byte_order_mark()
    {
        foreach (var form in TextForm.All)
        {
            using var body = new ByteArrayContent(form.Save("{\"value\":", $"\"k\u00E4se {form.LineEnd.Length}\"}}")) { Headers = { ContentType = new("application/json") } };
            Assert.Equal(200, (await server.SendAsync(HttpMethod.Put, "/api/v1/data/marked", body)).Status);
            Assert.Equal($"k\u00E4se {form.LineEnd.Length}", (await server.GetAsync("/api/v1/data/marked"))["value"].GetString());
        }
    }

    [Fact]
    public async Task A_body_in_another_encoding_is_called_that()
    {
        using var body = new ByteArrayContent(Encoding.Latin1.GetBytes("{\"value\":\"k\u00E4se\"}")) { Headers = { ContentType = new("application/json") } };
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/ansi", body)).IsProblem(400, "not valid UTF-8", "0xE4", "column 12");
    }

    [Theory]
    [InlineData("?Raw=True")]
    [InlineData("?raw=true")]
    public async Task Capitals_make_no_difference_in_a_query(string query)
    {
        await server.PutAsync("/api/v1/data/capitals?W=2", new { value = "v" });
        Assert.Equal("v", (await server.GetAsync("/api/v1/data/capitals" + query)).Text);
    }
}

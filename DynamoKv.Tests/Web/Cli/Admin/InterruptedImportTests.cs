using System.Text.Json;
using DynamoKv.Tests.Storage;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests what an import reports if its server fails after the first request.</summary>
public sealed class InterruptedImportTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("disconnect", 3, "was lost")]
    [InlineData("freeze", 3, "did not respond within 2 s")]
    [InlineData("refuse", 1, "The node is stopping.")]
    public async Task The_message_counts_the_confirmed_keys_and_says_to_repeat(string failure, int code, string cause)
    {
        var confirmed = 0;
        await using var server = await ScriptedServer.StartAsync(async http =>
        {
            using var body = new StreamReader(http.Request.Body);
            var lines = (await body.ReadToEndAsync(http.RequestAborted)).Count(character => character == '\n');
            var isFirst = Interlocked.CompareExchange(ref confirmed, lines, 0) == 0;
            await (isFirst ? http.Response.WriteAsJsonAsync(new { done = true, lines, imported = lines - 1 }) : FailAsync(http, failure));
        });

        var result = await RestoreAsync(server.Urls.First(), "--timeout", "2", "--json");

        Assert.Equal(code, result.Code);
        Assert.Contains(cause, result.Errors, StringComparison.Ordinal);
        Assert.Contains(
            $"confirmed {confirmed} keys, of which it imported {confirmed - 1}. Others may have been written. It is safe to repeat",
            result.Errors, StringComparison.Ordinal);
        Assert.False(JsonElement.Parse(result.Output).GetProperty("done").GetBoolean());
    }

    private static async Task FailAsync(HttpContext http, string failure)
    {
        switch (failure)
        {
            case "disconnect":
                http.Abort();
                break;
            case "freeze":
                await new TaskCompletionSource().Task.WaitAsync(http.RequestAborted);
                break;
            default:
                http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
                await http.Response.WriteAsJsonAsync(new { error = "The node is stopping." });
                break;
        }
    }

    private async Task<(int Code, string Output, string Errors)> RestoreAsync(string url, params string[] options)
    {
        var path = Path.Combine(_folder.Path, "lines.ndjson");
        await File.WriteAllLinesAsync(path, Enumerable.Range(0, 1_000).Select(number => $$"""{"key":"{{number}}","value":"v"}"""));
        return await AdminCommandFixture.RunAsync(null, ["restore", "--file", path, "--url", url, .. options]);
    }
}

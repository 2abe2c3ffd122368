namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests that a write with If-Unmodified-Since never erases a write that its date cannot detect.</summary>
public sealed class UnmodifiedSinceTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string Data = "/api/v1/data/";
    private const string Siblings = "/types/t/buckets/b/keys/";
    private const string NoSiblings = "/buckets/b/keys/";
    private const string LastWriteWins = "/buckets/lww/keys/";
    private const string Since = "If-Unmodified-Since";

    // Like the second of a read, this date is not earlier than the next write.
    private static readonly (string, string) Undetected = (Since, "Fri, 01 Jan 2100 00:00:00 GMT");

    private readonly string _key = Guid.NewGuid().ToString("N");

    public static MatrixTheoryData<string, string> Writes { get; } =
        new([Data, Siblings, NoSiblings, LastWriteWins], ["PUT", "DELETE"]);

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task A_date_without_a_context_or_a_tag_is_refused(string route, string method)
    {
        await StoreAsync(route, "milk");
        (string, string)[][] conditions =
        [
            [Undetected], [(Since, "no date")], [Undetected, ("If-Match", "*")], [Undetected, ("If-None-Match", "x")],
        ];

        foreach (var headers in conditions)
        {
            var refused = await SendAsync(method, route, "eggs", headers);

            Assert.Equal(400, refused.Status);
            Assert.Contains("If-Match", refused.Text, StringComparison.Ordinal);
        }

        Assert.Equal("milk", (await ReadAsync(route)).Text);
    }

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task A_later_write_stays_readable(string route, string method)
    {
        var read = await StoreAsync(route, "milk");
        await SendAsync("PUT", route, "ham and cheese", GetContext(read));

        var write = await SendAsync(method, route, "eggs", Undetected, GetContext(read));

        Assert.Equal(route switch { Data => 200, Siblings => 204, _ => 412 }, write.Status);
        Assert.Contains("ham and cheese", (await ReadAsync(route)).Text, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task A_current_context_or_tag_lets_the_write_replace_the_value(string route, string method)
    {
        foreach (var sendsTag in new[] { false, true })
        {
            var read = await StoreAsync(route, "milk");
            var version = sendsTag ? ("If-Match", read.Headers["ETag"]) : GetContext(read);

            await SendAsync(method, route, "eggs", (Since, read.Headers["Last-Modified"]), version);

            var after = await ReadAsync(route);
            Assert.Equal(method == "PUT" ? "eggs" : null, after.Status == 404 ? null : after.Text);
        }
    }

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task An_earlier_date_fails_despite_a_current_context(string route, string method)
    {
        var read = await StoreAsync(route, "milk");

        var write = await SendAsync(method, route, "eggs", (Since, "Fri, 01 Jan 1960 00:00:00 GMT"), GetContext(read));

        Assert.Equal((412, "milk"), (write.Status, (await ReadAsync(route)).Text));
    }

    private static (string, string) GetContext(BufferedResponse read) =>
        read.Headers.TryGetValue("X-Riak-Vclock", out var vclock)
            ? ("X-Riak-Vclock", vclock)
            : ("X-Dynamo-Context", read.Headers["X-Dynamo-Context"]);

    private async Task<BufferedResponse> StoreAsync(string route, string value)
    {
        if (route == LastWriteWins)
        {
            var changed = await server.PutAsync("/buckets/lww/props", new { props = new { last_write_wins = true } });
            Assert.Equal(204, changed.Status);
        }

        var before = await ReadAsync(route);
        await SendAsync("PUT", route, value, before.Status == 200 ? [GetContext(before)] : []);
        return await ReadAsync(route);
    }

    private Task<BufferedResponse> ReadAsync(string route) => route == Data
        ? server.GetAsync($"{route}{_key}?raw=true")
        : server.GetAsync(route + _key, ("Accept", "multipart/mixed, */*;q=0.5"));

    private Task<BufferedResponse> SendAsync(
        string method, string route, string value, params (string, string)[] headers) =>
        server.SendAsync(new(method), $"{route}{_key}?w=3", method == "PUT" ? new StringContent(value) : null, headers);
}

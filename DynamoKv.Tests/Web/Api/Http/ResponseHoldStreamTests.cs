using System.IO.Pipelines;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Tests.Api.Http;

/// <summary>Tests when the response to a batch with a Content-Length may start.</summary>
public sealed class ResponseHoldStreamTests
{
    private readonly Pipe _client = new();
    private readonly ManualTimeProvider _time = new();
    private readonly byte[] _buffer = new byte[64];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Holds_the_response_until_the_body_ends()
    {
        await using var hold = new ResponseHoldStream(_client.Reader.AsStream(), _time);
        await _client.Writer.WriteAsync("one\n"u8.ToArray(), Cancellation);
        await _client.Writer.CompleteAsync();

        Assert.Equal(4, await hold.ReadAsync(_buffer, Cancellation));
        _time.Advance(TimeSpan.FromHours(1)); // A server that is slow to read is not a paused client.
        Assert.False(hold.Released.IsCompleted);

        Assert.Equal(0, await hold.ReadAsync(_buffer, Cancellation));
        Assert.True(hold.Released.IsCompleted);
    }

    [Theory]
    [InlineData("one\n", 1)]
    [InlineData("one\ntw", 30)]
    public async Task A_pause_releases_the_response_and_loses_no_data(string sent, int seconds)
    {
        await using var hold = new ResponseHoldStream(_client.Reader.AsStream(), _time);
        await _client.Writer.WriteAsync(Encoding.UTF8.GetBytes(sent), Cancellation);
        Assert.Equal(sent.Length, await hold.ReadAsync(_buffer, Cancellation));

        var reading = hold.ReadAsync(_buffer, Cancellation).AsTask();
        _time.Advance(TimeSpan.FromSeconds(seconds) - TimeSpan.FromMilliseconds(1));
        Assert.False(hold.Released.IsCompleted);
        _time.Advance(TimeSpan.FromMilliseconds(1));

        Assert.True(hold.Released.IsCompleted);
        await _client.Writer.WriteAsync("more"u8.ToArray(), Cancellation);
        Assert.Equal(4, await reading);
    }
}

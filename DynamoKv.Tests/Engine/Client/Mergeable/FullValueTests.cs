using System.Text.Json;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>Tests the advice for a counter or a set that has reached the value size limit.</summary>
public sealed class FullValueTests
{
    private static CancellationToken NoToken => CancellationToken.None;

    [Theory]
    [InlineData("""{"type":"pn-counter/1","increments":ACTORS,"decrements":{}}""", true)]
    [InlineData("""{"type":"or-set/1","seen":ACTORS,"elements":{}}""", false)]
    public Task Past_writers_are_named_as_the_cause(string format, bool isCounter) => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        var actors = Enumerable.Range(0, 33_822).ToDictionary(number => $"{number:D24}", _ => "1");
        var json = format.Replace("ACTORS", JsonSerializer.Serialize(actors), StringComparison.Ordinal);
        var padding = new string('a', (1 << 20) - json.Length - 20);
        json = json.Replace($"{0:D24}", $"{padding}{0:D24}", StringComparison.Ordinal); // No other actor fits.
        await client.PutAsync(KeyContext.Blind("full"), json, cancellationToken: NoToken);

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => isCounter
            ? new SharedCounter(client, "full").AddAsync(1, NoToken)
            : new SharedSet(client, "full").AddAsync("milk", NoToken));

        Assert.Matches("past writers.*new key.*one key per period", error.Message);
    });

    [Fact]
    public Task A_full_set_of_large_elements_advises_removing_data() => Simulate.RunAsync(async world =>
    {
        var error = await Assert.ThrowsAsync<DynamoKvException>(
            () => new SharedSet(world.Client("web"), "cart").AddAsync(new string('x', 1 << 20), NoToken));

        Assert.Contains("Remove data", error.Message, StringComparison.Ordinal);
    });
}

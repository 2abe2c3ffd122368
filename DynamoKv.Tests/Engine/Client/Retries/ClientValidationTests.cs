// Tests that the client rejects invalid options and arguments before it sends anything.
using DynamoKv.Client;
using DynamoKv.Client.Retries;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ClientValidationTests
{
    [Theory]
    [InlineData("localhost:8080", "http://")]
    [InlineData("node-1", "http://")]
    [InlineData("http://ann:secret@localhost", "Token")]
    [InlineData("http://localhost/?token=secret", "query")]
    public void An_invalid_address_is_explained_without_its_secrets(string address, string expected)
    {
        var error = Assert.Throws<ArgumentException>(
            () => new DynamoKvClient(new Uri(address, UriKind.RelativeOrAbsolute)));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_invalid_option_is_named()
    {
        (string Name, Action<DynamoKvClientOptions> Change)[] cases =
        [
            ("Nodes", options => options.Nodes.Clear()),
            ("Token", options => options.Token = ""),
            ("Token", options => options.Token = "secret\n"),
            ("TimeProvider", options => options.TimeProvider = null!),
            ("ConnectTimeout", options => options.ConnectTimeout = TimeSpan.Zero),
            ("AttemptTimeout", options => options.AttemptTimeout = TimeSpan.MaxValue),
            ("MaxAttempts", options => options.Retry.MaxAttempts = 0),
            ("Budget", options => options.Retry.Budget = -1),
            ("InitialDelay", options => options.Retry.InitialDelay = TimeSpan.FromSeconds(-1)),
            ("MaxDelay", options => options.Retry.MaxDelay = TimeSpan.MaxValue),
        ];

        Assert.All(cases, invalid => Assert.Contains(
            invalid.Name,
            Assert.Throws<ArgumentException>(() => new RetryHarness("a", invalid.Change)).Message,
            StringComparison.Ordinal));
    }

    [Fact]
    public void Later_changes_to_the_options_have_no_effect()
    {
        using var harness = new RetryHarness("a");
        harness.Options.Retry.MaxAttempts = 1;
        harness.Script(FakeReply.Unavailable);
        Assert.Equal(WriteOutcome.Applied, harness.Put().Outcome);
    }

    [Fact]
    public void A_connection_times_out_before_its_attempt()
    {
        using var harness = new RetryHarness("a", options => options.AttemptTimeout = TimeSpan.FromSeconds(1));
        Assert.Equal(500, ClientSettingsValidator.ValidateAndCopy(harness.Options).ConnectTimeout.TotalMilliseconds);
    }

    [Fact]
    public void Invalid_write_options_are_rejected()
    {
        using var harness = new RetryHarness("a");
        WriteOptions[] cases =
        [
            new() { WriteQuorum = 0 }, new() { TimeToLive = TimeSpan.Zero },
            new() { IfMatch = "" }, new() { IfMatch = null }, new() { IfMatch = "tag", IfAbsent = true },
        ];

        Assert.All(cases, options => Assert.Throws<ArgumentException>(
            () => harness.Run(token => harness.Client.PutAsync(RetryHarness.Cart, "milk", options, token))));
    }

    [Fact]
    public void A_key_may_contain_surrogates_only_in_pairs()
    {
        using var harness = new RetryHarness("a");
        harness.Run(token => harness.Client.GetAsync("\U0001F600", null, token));

        Assert.Throws<ArgumentException>(
            () => harness.Run(token => harness.Client.GetAsync("\U0001F600\uD83D", null, token)));
    }

    [Fact]
    public void A_disposed_client_rejects_requests()
    {
        using var harness = new RetryHarness("a");
        harness.Client.Dispose();
        Assert.Throws<ObjectDisposedException>(harness.Put);
    }
}

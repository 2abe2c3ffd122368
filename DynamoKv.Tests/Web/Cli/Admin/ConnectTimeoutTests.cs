using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests the effect of --timeout on the time to connect.</summary>
public sealed class ConnectTimeoutTests
{
    [Theory]
    [InlineData(null, 5, 5)]
    [InlineData("2", 2, 2)]
    [InlineData("8", 8, 5)]
    [InlineData("30", 30, 15)]
    public void The_timeout_option_extends_the_time_to_connect(string? timeout, int adminSeconds, int dataSeconds)
    {
        var options = AdminConnectionOptions.Parse(
            timeout is null ? [] : new Dictionary<string, string> { ["timeout"] = timeout });

        using var handler = options.CreateHandler();

        Assert.Equal(TimeSpan.FromSeconds(adminSeconds), handler.ConnectTimeout);
        Assert.Equal(TimeSpan.FromSeconds(dataSeconds), options.AttemptConnectTimeout);
    }
}

// Tests that the native routes do not ignore query parameters.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Api.Http;

public sealed partial class UnknownQueryParameterTests(SharedServer server)
{
    [Slow]
    [Fact]
    public async Task Every_documented_route_rejects_an_undeclared_parameter()
    {
        var paths = (await server.GetAsync("/openapi/v1.json"))["paths"].EnumerateObject().ToList();
        Assert.NotEmpty(paths);

        foreach (var path in paths)
        {
            foreach (var method in path.Value.GetPropertyNames().Where(name => name != "head"))
            {
                var target = RouteParameterRegex().Replace(path.Name, "1") + "?undeclared=1";

                (await server.SendAsync(HttpMethod.Parse(method), target)).AssertProblem(400, "'undeclared'");
            }
        }
    }

    [Fact]
    public async Task The_websocket_rejects_a_filter_that_it_would_not_apply()
    {
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => server.Server.CreateWebSocketClient()
            .ConnectAsync(new Uri("ws://localhost/ws?run=run-2"), TestContext.Current.CancellationToken));

        Assert.Contains("400", error.Message, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex RouteParameterRegex();
}

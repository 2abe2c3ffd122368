// Tests an import during which the node stops accepting writes.
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.ImportExport;

public sealed class InterruptedImportTests
{
    [Fact]
    public async Task An_interrupted_import_returns_503_and_reports_its_progress()
    {
        using var bench = new SessionTestHarness();
        var scripted = new ScriptedSession(bench.Main, request => request.Key.Text == "d"
            ? throw new NodeBusyException("A is stopping.")
            : new ClientResponse.Written(default, new NodeId("A"), Participation.None, Storage.TestRows.CreateValue("v"), default));
        await using var server = new ServerFixture().WithWebHostBuilder(host => host.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(scripted)));
        using var client = server.CreateClient();
        using var body = ServerFixture.CreateTextContent(string.Concat("a\\cde".Select(key => $"{{\"key\":\"{key}\",\"value\":\"v\"}}\n")), "application/x-ndjson");

        using var response = await client.PostAsync(new Uri("/api/v1/import?overwrite=true", UriKind.Relative), body, TestContext.Current.CancellationToken);

        var reply = await BufferedResponse.ReadAsync(response);
        reply.AssertProblem(503, "A is stopping.", "line 4", "2 imported", "1 failed");
    }
}

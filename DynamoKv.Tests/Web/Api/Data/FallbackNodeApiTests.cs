// Tests API responses when all of a key's primary replicas are down and fallback nodes take over.
namespace DynamoKv.Tests.Api.Data;

public sealed class FallbackNodeApiTests(SharedServer server)
{
    [Fact]
    public async Task Returns_503_instead_of_404_when_all_primary_replicas_are_down()
    {
        var run = server.CreateIsolatedRun();
        Assert.Equal(200, (await server.PutAsync(run + "/data/k", new { value = "v" })).Status);
        var session = server.Runs.Find(run.Split('/')[^1])!;
        var preferenceList = session.Ring.PreferenceListOf(Key.Of("k"), 5);
        foreach (var node in preferenceList.Take(3))
        {
            session.Controls!.Apply(new CrashAction(node, CrashLoss.Memory));
        }

        var path = $"{run}/data/k?timeout_ms=500&via={preferenceList[3]}";
        var get = await server.GetAsync(path);
        for (var attempt = 0; attempt < 10 && get.Status == 504; attempt++)
        {
            get = await server.GetAsync(path); // The coordinator detects the failed replicas one at a time.
        }

        get.AssertProblem(503, "Too few primary replicas");
        (await server.SendAsync(
                HttpMethod.Put, path, ServerFixture.CreateTextContent("mine", "text/plain"),
                ("If-None-Match", "*"))).AssertProblem(
            503, "Too few primary replicas");
    }
}

// What the API says while other nodes stand in for those that a key belongs to.
namespace DynamoKv.Tests.Api;

public sealed class StandInTests(SharedServer server)
{
    [Fact]
    public async Task A_key_whose_own_replicas_are_down_is_not_said_to_be_missing()
    {
        var run = server.OwnRun();
        Assert.Equal(200, (await server.PutAsync(run + "/data/k", new { value = "v" })).Status);
        var session = server.Runs.Find(run.Split('/')[^1])!;
        var order = session.Ring.PreferenceListOf(Key.Of("k"), 5);
        foreach (var node in order.Take(3))
        {
            session.Controls!.Apply(new CrashAction(node, CrashLoss.Memory));
        }

        var path = $"{run}/data/k?timeout_ms=500&via={order[3]}";
        var get = await server.GetAsync(path);
        for (var turn = 0; turn < 10 && get.Status == 504; turn++)
        {
            get = await server.GetAsync(path); // it learns one by one that nobody answers
        }

        get.IsProblem(503, "Too few primary replicas");
        (await server.SendAsync(HttpMethod.Put, path, ServerFixture.Text("mine", "text/plain"), ("If-None-Match", "*"))).IsProblem(503, "Too few primary replicas");
    }
}

namespace DynamoKv.Tests.Api.Runs;

/// <summary>Tests that a request for a key cannot delete its run.</summary>
public sealed class RunDeletionTests(SharedServer server)
{
    [Theory]
    [InlineData("data/..")]
    [InlineData("faults/..")]
    public async Task A_path_that_the_client_normalizes_does_not_delete_the_run(string path)
    {
        var run = server.CreateIsolatedRun();

        (await server.SendAsync(HttpMethod.Delete, $"{run}/{path}")).AssertProblem(400, "--path-as-is");

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, run)).Status);
    }
}

namespace DynamoKv.Web.Hosting;

/// <summary>Leaves Ctrl+C and SIGTERM to the command in which a server is embedded.</summary>
internal sealed class EmbeddedLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

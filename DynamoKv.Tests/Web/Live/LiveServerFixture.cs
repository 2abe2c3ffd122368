using DynamoKv.Tests.Api;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Live;

/// <summary>Hosts the full web server for member n2 of an in-process, three-node cluster.</summary>
public sealed class LiveServerFixture : ServerFixture, IAsyncLifetime
{
    internal LiveClusterHarness Cluster { get; } = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        var session = Cluster[LiveClusterHarness.N2];
        builder.ConfigureTestServices(
            services => services.AddSingleton<IRunRegistry>(new LiveRunRegistry(session))
                .AddSingleton(session.LocalNode));
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Cluster.DisposeAsync();
    }
}

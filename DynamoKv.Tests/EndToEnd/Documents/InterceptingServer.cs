using System.Collections.Concurrent;
using DynamoKv.Tests.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Documents;

/// <summary>A server on loopback that lets a test step into the requests of a client in any language.</summary>
internal sealed class InterceptingServer(string allowedOrigins = "") : ListeningServer, IStartupFilter
{
    private readonly ConcurrentDictionary<string, Func<HttpContext, RequestDelegate, Task>> _interceptors = new();

    /// <summary>The base URL, without a trailing slash.</summary>
    public string Address => Client.BaseAddress!.GetLeftPart(UriPartial.Authority);

    /// <summary>The actual status of each write that was meant to time out.</summary>
    public ConcurrentQueue<int> TimeoutStatuses { get; } = new();

    public static string GetPath(string key) => "/api/v1/data/" + Uri.EscapeDataString(key);

    /// <summary>Passes the next request with a method to an interceptor, which can call the server.</summary>
    public void InterceptNext(string method, Func<HttpContext, RequestDelegate, Task> interceptor) =>
        Assert.True(_interceptors.TryAdd(method, interceptor), $"The previous {method} request never arrived.");

    /// <summary>Runs an action after the client has read a key, but before its write arrives.</summary>
    public void BeforeNextPut(Func<Task> action) => InterceptNext(HttpMethods.Put, async (context, next) =>
    {
        await action();
        await next(context);
    });

    /// <summary>Makes the next write's coordinator store it, and time out before the other replicas respond.</summary>
    public async Task TimeOutNextPutAsync(string key, Action? afterward = null)
    {
        var replicas = await GetAsync($"/api/v1/keys/{Uri.EscapeDataString(key)}/preference-list");
        var coordinator = replicas["nodes"][0].GetProperty("node_id").GetString()!;
        InterceptNext(HttpMethods.Put, (context, next) =>
        {
            context.Request.QueryString += new QueryString($"?via={coordinator}&w=3&timeout_ms=1");
            context.Response.OnStarting(() =>
            {
                TimeoutStatuses.Enqueue(context.Response.StatusCode);
                afterward?.Invoke();
                return Task.CompletedTask;
            });
            return next(context);
        });
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use((context, pipeline) => _interceptors.TryRemove(context.Request.Method, out var interceptor)
            ? interceptor(context, pipeline)
            : pipeline(context));
        next(app);
    };

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("DynamoKv:Security:AllowedOrigins", allowedOrigins);
        builder.ConfigureTestServices(services => services.AddSingleton<IStartupFilter>(this));
    }
}

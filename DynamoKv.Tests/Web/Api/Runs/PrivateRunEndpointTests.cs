using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Runs;

/// <summary>Tests that no route shows a private run to another student.</summary>
public sealed partial class PrivateRunEndpointTests(PrivateRunEndpointTests.Server server)
    : IClassFixture<PrivateRunEndpointTests.Server>, IDisposable
{
    private const string Password = "sixteen characters";
    private const string Title = "solved-homework";

    private ClassroomRegistry Classrooms => server.Services.GetRequiredService<ClassroomRegistry>();

    public void Dispose() => Classrooms.All.ToList().ForEach(Classrooms.End);

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Every_route_of_a_private_run_responds_as_if_the_run_did_not_exist(bool isClosed)
    {
        var (name, stored) = Solve(isClosed);
        Classrooms.Start();
        var requests = (from route in GetRoutes()
                        where route.Pattern.Contains("{run}", StringComparison.Ordinal)
                        from run in new[] { name, stored }
                        let path = route.Pattern.Replace("{run}", run, StringComparison.Ordinal)
                        select (route.Method, Path: Fill(path)))
            .Concat([("GET", $"/api/v1/compare?b={name}"), ("GET", $"/api/v1/compare?a={stored}&b=main")]).ToArray();

        Assert.True(requests.Length > 50);
        foreach (var (method, path) in requests)
        {
            var reply = await SendAsync(method, path);
            Assert.True(reply.Status == 404, $"{method} {path} returned {reply.Status}.");
            Assert.True(method == "HEAD" || reply.Text.Contains("to list the runs", StringComparison.Ordinal), path);
        }

        var asTeacher = await server.GetAsync($"/api/v1/runs/{stored}", ("Authorization", $"Bearer {Password}"));
        Assert.Equal(200, asTeacher.Status);
    }

    [Slow]
    [Fact]
    public async Task No_other_route_mentions_a_private_run_even_after_the_class_ends()
    {
        Solve(isClosed: false);
        Solve(isClosed: true);
        var classroom = Classrooms.Start()!;
        string[] paths = [.. GetRoutes()
            .Where(route => route.Method == "GET" && route.Pattern.StartsWith("/api/", StringComparison.Ordinal))
            .Where(route => !route.Pattern.Contains("{run}", StringComparison.Ordinal))
            .Select(route => Fill(route.Pattern))];

        Assert.Contains("/api/v1/runs", paths);
        foreach (var path in paths)
        {
            Assert.DoesNotContain(Title, (await SendAsync("GET", path)).Text, StringComparison.Ordinal);
        }

        Classrooms.End(classroom);
        Assert.DoesNotContain(Title, (await server.GetAsync("/api/v1/runs")).Text, StringComparison.Ordinal);
        var asTeacher = await server.GetAsync("/api/v1/runs", ("Authorization", $"Bearer {Password}"));
        Assert.Contains(Title, asTeacher.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/api/v1/runs", null)]
    [InlineData("/api/v1/runs?preset=test", null)]
    [InlineData("/api/v1/runs", """{"scenario": "dynamokv: 1\nname: script\nuntil: 1s", "play": "to_end"}""")]
    [InlineData("/api/v1/runs/main/control", """{"action": "fork"}""")]
    public async Task A_script_can_read_the_run_that_it_creates_during_a_class(string path, string? body)
    {
        Classrooms.Start();
        using var content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");

        var created = await server.SendAsync(HttpMethod.Post, path, content);

        Assert.Equal(201, created.Status);
        Assert.Equal(200, (await server.GetAsync(created["url"].GetString()!)).Status);
    }

    private static string Fill(string pattern) => RouteParameter().Replace(pattern, "A");

    [GeneratedRegex(@"\{[^}]+\}")]
    private static partial Regex RouteParameter();

    private IEnumerable<(string Method, string Pattern)> GetRoutes() =>
        from endpoint in server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
        select (method, endpoint.RoutePattern.RawText!.TrimEnd('/'));

    private async Task<BufferedResponse> SendAsync(string method, string path)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        using var response = await server.Client.SendAsync(request).WaitAsync(Eventually.Timeout);
        return await BufferedResponse.ReadAsync(response);
    }

    private (string Name, string StoredName) Solve(bool isClosed)
    {
        var file = ScenarioReader.Require($"dynamokv: 1\nname: {Title}\nuntil: 5s\n");
        var run = server.Runs.Create(file, null);
        run.Controls!.Apply(new PauseAction(new NodeId("A")));
        if (isClosed)
        {
            server.Runs.Close(run.Name);
        }

        return (run.Name, RunArchiveService.FormatRunName(run.ArchiveStatus.ArchiveId!.Value));
    }

    /// <summary>A server with a teacher password.</summary>
    public sealed class Server : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Security:TeacherPassword", Password);
        }
    }
}

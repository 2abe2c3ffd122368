// Tests that the API rejects changes to a classroom run but still allows it to be inspected.
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Runs;

public sealed class ClassroomRunEndpointTests(ServerFixture server) : IClassFixture<ServerFixture>, IDisposable
{
    private const string TeacherOnlyMessage = "Only the teacher";

    private Classroom? _classroom;

    private ClassroomRegistry Registry => server.Services.GetRequiredService<ClassroomRegistry>();

    public void Dispose()
    {
        if (_classroom is { } classroom)
        {
            Registry.End(classroom);
        }
    }

    [Slow]
    [Fact]
    public async Task Requests_that_would_change_a_classroom_run_return_409()
    {
        var (session, run) = StartClassroomRun();
        var before = session.LastEvent;
        BufferedResponse[] replies =
        [
            await server.PutAsync(run + "/data/k", new { value = "v" }),
            await server.GetAsync(run + "/data/k"),
            await server.SendAsync(HttpMethod.Delete, run + "/data/k"),
            await server.PostAsync(run + "/faults", new { partition = new { groups = new[] { new[] { "A" }, new[] { "B", "C" } } } }),
            await server.PostAsync(run + "/cluster/leave", new { node_id = "E" }),
            await server.PostAsync(run + "/cluster/join", new { node_id = "F", address = "sim:F" }),
            await server.PostAsync(run + "/control", new { action = "step" }),
            await server.PostAsync(run + "/control", new { action = "pause" }),
            await server.PostAsync(run + "/control", new { action = "seek", to = 3_600 }),
            await server.PostAsync(run + "/control", new { action = "fork" }),
            await server.SendAsync(HttpMethod.Delete, run),
        ];
        Assert.All(replies, reply => reply.AssertProblem(409, TeacherOnlyMessage));
        Assert.Equal(before, session.LastEvent);
        Assert.NotNull(server.Runs.Find(session.Name));
        Assert.Equal(200, (await server.GetAsync(run)).Status);
        Assert.Equal(200, (await server.GetAsync(run + "/cluster")).Status);
    }

    [Fact]
    public async Task A_classroom_run_becomes_writable_when_the_class_ends()
    {
        var (_, run) = StartClassroomRun();
        _classroom!.Apply(now => now.SetExplorationAllowed(true));
        var fork = await server.PostAsync(run + "/control", new { action = "fork" });
        Assert.Equal(201, fork.Status);
        Assert.Equal(200, (await server.PutAsync(fork["url"].GetString() + "/data/k", new { value = "v" })).Status);
        (await server.PutAsync(run + "/data/k", new { value = "v" })).AssertProblem(409, TeacherOnlyMessage, "Fork the run");

        Registry.End(_classroom);
        Assert.Equal(200, (await server.PutAsync(run + "/data/k", new { value = "v" })).Status);
    }

    private (IClusterSession Session, string Root) StartClassroomRun()
    {
        _classroom = Registry.Start()!;
        var session = _classroom.Runs.StartTeacherRun(() => server.Runs.Create(null));
        return (session, "/api/v1/runs/" + session.Name);
    }
}

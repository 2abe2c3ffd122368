// Over HTTP nobody acts in the run of a class: every request that would change it is refused, and it can be read as ever.
using DynamoKv.Web.Classrooms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api;

public sealed class ClassRunRouteTests(ServerFixture server) : IClassFixture<ServerFixture>, IDisposable
{
    private const string OnlyTeacher = "Only the teacher";

    private Classroom? _room;

    private ClassroomRegistry Desk => server.Services.GetRequiredService<ClassroomRegistry>();

    public void Dispose()
    {
        if (_room is { } room)
        {
            Desk.End(room);
        }
    }

    [Fact]
    public async Task Whatever_would_change_it_is_refused_with_409_and_leaves_it_as_it_is()
    {
        var (taught, run) = Teach();
        var before = taught.LastEvent;
        Reply[] replies =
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
        Assert.All(replies, reply => reply.IsProblem(409, OnlyTeacher));
        Assert.Equal(before, taught.LastEvent);
        Assert.NotNull(server.Runs.Find(taught.Name));
        Assert.Equal(200, (await server.GetAsync(run)).Status);
        Assert.Equal(200, (await server.GetAsync(run + "/cluster")).Status);
    }

    [Fact]
    public async Task A_class_that_is_released_lets_others_fork_it_and_act_in_the_fork_and_its_end_opens_it_to_all()
    {
        var (_, run) = Teach();
        _room!.Change(now => now.Release(true));
        var fork = await server.PostAsync(run + "/control", new { action = "fork" });
        Assert.Equal(201, fork.Status);
        Assert.Equal(200, (await server.PutAsync(fork["url"].GetString() + "/data/k", new { value = "v" })).Status);
        (await server.PutAsync(run + "/data/k", new { value = "v" })).IsProblem(409, OnlyTeacher, "Fork the run");

        Desk.End(_room);
        Assert.Equal(200, (await server.PutAsync(run + "/data/k", new { value = "v" })).Status);
    }

    private (IClusterSession Taught, string Root) Teach()
    {
        _room = Desk.Start()!;
        var taught = _room.Runs.Teach(() => server.Runs.Create(null));
        return (taught, "/api/v1/runs/" + taught.Name);
    }
}

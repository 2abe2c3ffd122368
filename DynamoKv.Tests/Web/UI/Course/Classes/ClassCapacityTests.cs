// Tests that a server with default settings fits a class of 300 students.
using System.Net;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace DynamoKv.Tests.UI.Course.Classes;

[Slow]
public sealed class ClassCapacityTests
{
    private const int StudentCount = 300;
    private const int TabsPerStudent = 3;
    private const int ConnectionsPerBrowser = 6;

    [Fact]
    public async Task The_default_limits_fit_300_students_at_one_address_who_explore_and_take_a_lesson()
    {
        await using var server = await RealServer.StartAsync();
        var cancellation = TestContext.Current.CancellationToken;
        var runs = server.Services.GetRequiredService<IRunRegistry>();
        var classroom = server.Services.GetRequiredService<ClassroomRegistry>().Start()!;
        var lesson = server.Services.GetRequiredService<ClassSubjectCatalog>().GetAll()
            .First(one => one.LessonId is not null);
        var presented = classroom.Runs.StartTeacherRun(() => lesson.OpenRun(runs));
        classroom.Apply(now => now.SetCursor(new TeacherCursor(presented.Name, presented.LastEvent)));
        classroom.Apply(now => now.SetExplorationAllowed(true));
        classroom.Apply(now => now.OpenPrediction(lesson.Predictions[0]));

        await Parallel.ForAsync(0, StudentCount, cancellation, async (number, token) =>
        {
            var id = ClassSecret.Hash($"student {number}");
            Assert.Equal(ClassroomError.None, classroom.Apply(now => now.Join(id, "Student")));
            Assert.Equal(ClassroomError.None, classroom.Apply(now => now.RecordAnswer(id, 0)));
            Assert.NotNull((await classroom.Runs.ForkForStudentAsync(classroom.State, id)).Run);
            for (var tab = 0; tab < TabsPerStudent; tab++)
            {
                await server.Services.GetRequiredService<CircuitLimit>().OnCircuitOpenedAsync(null!, token);
            }
        });

        Assert.Equal(StudentCount, classroom.Runs.StudentRunCount);

        // Each student also needs a run for a lesson and one for the home page, and leaves a disconnected page behind.
        var options = server.Services.GetRequiredService<ServerOptions>();
        var circuits = server.Services.GetRequiredService<IOptions<CircuitOptions>>().Value;
        Assert.InRange(runs.All.Count + (2 * StudentCount), 3 * StudentCount, options.Simulation.MaxRuns);
        Assert.InRange(
            circuits.DisconnectedCircuitMaxRetained, StudentCount,
            options.Limits.MaxCircuits - (TabsPerStudent * StudentCount) - 1);
        await AssertEveryConnectionIsServedAsync(new Uri($"{server.Address}/class/{classroom.Code}"), cancellation);
    }

    private static async Task AssertEveryConnectionIsServedAsync(Uri page, CancellationToken cancellation)
    {
        // Each client keeps its own connection open.
        var clients = Enumerable.Range(0, StudentCount * ConnectionsPerBrowser).Select(_ => new HttpClient()).ToList();
        try
        {
            foreach (var (index, client) in clients.Index())
            {
                var address = index % StudentCount == 0 ? page : new Uri(page, "/health/live");
                using var response = await client.GetAsync(address, cancellation);
                Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            }
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
        }
    }
}

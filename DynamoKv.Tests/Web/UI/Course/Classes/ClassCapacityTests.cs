// Tests that a server with default settings fits a class of 100 students.
using System.Net;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

[Slow]
public sealed class ClassCapacityTests
{
    private const int StudentCount = 100;
    private const int TabsPerStudent = 3;
    private const int ConnectionsPerBrowser = 6;

    [Fact]
    public async Task The_default_limits_fit_100_students_at_one_address_who_explore_and_take_a_lesson()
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
            lesson.OpenRun(runs);
            runs.Create(null); // The home page opens a run for each visitor.
            for (var tab = 0; tab < TabsPerStudent; tab++)
            {
                await server.Services.GetRequiredService<CircuitLimit>().OnCircuitOpenedAsync(null!, token);
            }
        });

        Assert.Equal(StudentCount, classroom.Runs.StudentRunCount);
        Assert.Equal(2 + (3 * StudentCount), runs.All.Count);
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
                var address = index < StudentCount ? page : new Uri(page, "/js/class.js");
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

using Bunit;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests the pages of a class that was restored from the archive.</summary>
public sealed class ClassRestartTests : ClassroomPageTestBase
{
    [Slow]
    [Fact]
    public async Task The_teachers_tab_returns_to_the_class_after_a_restart()
    {
        using var folder = new TemporaryFolder();
        using var database = ArchiveDatabase.Open(folder.Path);
        var (classroom, run) = PresentAndStop(database);
        using var restarted = new SessionTestHarness(archive: new RunArchive(database));
        BunitContext.Services.AddSingleton<IRunRegistry>(restarted.Runs);
        Classrooms.Restore(new ClassArchive(database), (_, error) => throw error);
        Assert.Null(restarted.Runs.Find(run));
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        var page = Open(new LabUrl(run, null, null, [], Selection.None) { ClassroomCode = classroom.Code.Text }.Format());

        page.WaitForState(() => page.HasComponent<TeacherPanel>());
        Assert.NotNull(Classrooms.Find(classroom.Code)!.Runs.FindTeacherRun(run));
        await BunitContext.DisposeComponentsAsync();
    }

    private static (Classroom Classroom, string Run) PresentAndStop(ArchiveDatabase database)
    {
        using var server = new SessionTestHarness(archive: new RunArchive(database));
        using var classrooms = new ClassroomRegistry(new ClassLimits(), server.Runs, server.Time);
        classrooms.Restore(new ClassArchive(database), (_, error) => throw error);
        var classroom = classrooms.Start()!;
        return (classroom, classroom.Runs.StartTeacherRun(() => server.Runs.Create(null)).Name);
    }
}

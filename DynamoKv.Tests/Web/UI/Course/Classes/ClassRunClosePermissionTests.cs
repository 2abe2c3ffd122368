// Tests which users can close a classroom's runs from a page.
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class ClassRunClosePermissionTests : ComponentTestBase
{
    [Fact]
    public async Task Students_can_close_only_their_own_runs()
    {
        var classroom = BunitContext.Services.GetRequiredService<ClassroomRegistry>().Start()!;
        var ann = ClassSecret.Hash("id-1");
        classroom.Apply(now => now.Join(ann, "Ann"));
        classroom.Apply(now => now.Join("id-2", "Bob"));
        var mine = classroom.Runs.OpenForMember(ann, () => Harness.Runs.Create(null));
        var other = classroom.Runs.OpenForMember("id-2", () => Harness.Runs.Create(null));
        var memberships = BunitContext.Services.GetRequiredService<ClassMemberships>();
        var runs = BunitContext.Services.GetRequiredService<PageRunTracker>();

        await memberships.SaveMemberAsync(classroom.Code, "id-1");
        runs.Close(mine.Name);
        Assert.Null(Harness.Runs.Find(mine.Name));
        Assert.Throws<ArgumentException>(() => runs.Close(other.Name)); // The run is hidden from Ann.

        await memberships.SaveTeacherAsync(classroom);
        runs.Close(other.Name);
        Assert.Null(Harness.Runs.Find(other.Name));
    }
}

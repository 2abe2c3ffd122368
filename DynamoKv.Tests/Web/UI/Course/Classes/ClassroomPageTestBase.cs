using System.Text.Json;
using Bunit;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>A base class for classroom page tests. Sets up a one-student class and a stored browser identity.</summary>
public abstract class ClassroomPageTestBase : ComponentTestBase
{
    private protected const string StudentName = "Zebulon";

    private BunitJSModuleInterop? _classScript;

    /// <summary>The member ID of the student whose browser stores the secret "id-1".</summary>
    private protected static string MemberId { get; } = ClassSecret.Hash("id-1");

    private protected ClassroomRegistry Classrooms => BunitContext.Services.GetRequiredService<ClassroomRegistry>();

    private protected Classroom StartClassWithPrediction()
    {
        var classroom = Classrooms.Start()!;
        classroom.Apply(now => now.Join(MemberId, StudentName));
        classroom.Apply(now => now.OpenPrediction(ClassStateHelpers.SamplePrediction));
        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor("main", 30) { Views = "ring" });
        return classroom;
    }

    private protected void SetUpBrowserIdentity(string? teacherKey, string? memberId, Classroom? classroom = null)
    {
        // The pages import the module once, so a later call must change the same instance.
        var module = _classScript ??= BunitContext.JSInterop.SetupModule("./js/class.js");
        module.Mode = JSRuntimeMode.Loose;
        module.Setup<string?>("read", "dynamokv-teaches").SetResult(teacherKey is null ? null : SerializeMembership(classroom!, teacherKey));
        module.Setup<string?>("read", "dynamokv-takes-part").SetResult(memberId is null ? null : SerializeMembership(classroom!, memberId));
    }

    private protected static string SerializeMembership(Classroom classroom, string secret) =>
        JsonSerializer.Serialize(new ClassMembership(classroom.Code.Text, secret));

    private protected IRenderedComponent<Routes> Open(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        return BunitContext.Render<Routes>();
    }

    private protected (Classroom Classroom, IClusterSession Run) StartClassWithTeacherRun()
    {
        var classroom = Classrooms.Start()!;
        classroom.Apply(now => now.Join(MemberId, StudentName));
        var run = classroom.Runs.StartTeacherRun(() => Harness.Runs.Create(null));
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(2)));
        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor(run.Name, run.LastEvent) { Views = "ring" });
        return (classroom, run);
    }
}

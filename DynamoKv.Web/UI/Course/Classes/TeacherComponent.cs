using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>The base class for the teacher's page and sidebar, with the export and end-class actions.</summary>
public abstract class TeacherComponent : ClassroomComponent
{
    private (int StudentRuns, int AwayStudents, string? SaveError) _lastStatus;

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private protected override void OnTick()
    {
        if (Classroom is { } classroom
            && (classroom.Runs.StudentRunCount, classroom.AwayStudentCount, classroom.SaveError) is var status
            && status != _lastStatus)
        {
            _lastStatus = status;
            RequestRender();
        }
    }

    private protected async Task ExportResultsAsync()
    {
        if (ClassSnapshot is { HasEnded: false } state)
        {
            await ScriptModule.CallOnceAsync(
                Browser, "./js/class.js", "saveTable", Csv.ByteOrderMark + ClassResultsCsv.Format(state),
                TextTemplate.Format("class-{0}.csv", state.Code));
        }
    }

    private protected async Task EndClassAsync()
    {
        if (Classroom is { } classroom)
        {
            await Task.Run(() => Classrooms.End(classroom));
            if (classroom.State.HasEnded)
            {
                await Memberships.ClearTeacherAsync();
            }

            SetClassroom(classroom);
        }
    }
}

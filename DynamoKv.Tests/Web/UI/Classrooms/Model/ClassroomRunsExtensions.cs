using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

/// <summary>Extension methods that open classroom runs synchronously in tests.</summary>
internal static class ClassroomRunsExtensions
{
    public static IClusterSession OpenForTeacher(this ClassroomRuns runs, Func<IClusterSession> open)
    {
        using var lease = runs.ReserveTeacherSlot();
        return lease.Assign(open());
    }

    public static IClusterSession OpenForMember(this ClassroomRuns runs, string member, Func<IClusterSession> open)
    {
        using var lease = runs.ReserveStudentSlot(member);
        return lease.Assign(open());
    }

    public static (IClusterSession? Run, ClassroomError Refusal) Explore(this ClassroomRuns runs, ClassState classroom, string member) =>
        runs.ForkForStudentAsync(classroom, member).GetAwaiter().GetResult();
}

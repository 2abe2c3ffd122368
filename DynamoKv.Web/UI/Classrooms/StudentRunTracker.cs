using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Connects a student's runs to the class that deletes them when it ends. One instance per circuit.</summary>
internal sealed class StudentRunTracker(ClassroomRegistry classrooms, ClassMemberships memberships, HostingMode hosting)
{
    /// <summary>Adds a new run to the student's class. With --class, a student need not have joined it.</summary>
    public void Track(IClusterSession run)
    {
        if (memberships.FindTaughtClass(classrooms) is null)
        {
            var classroom = memberships.FindJoinedClass(classrooms)?.Classroom
                ?? (hosting.HasOwnClass && classrooms.All is [var only] ? only : null);
            classroom?.Runs.AddStudentRun(run);
        }
    }

    /// <summary>Returns true if the student explores this run in the class, perhaps on another device.</summary>
    public bool IsExploring(IClusterSession run) => memberships.FindJoinedClass(classrooms) is var (classroom, member)
        && classroom.Runs.GetStudentRuns(member.Id).Contains(run);
}

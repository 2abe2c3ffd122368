using DynamoKv.Engine.Assignments;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Course.Teach;

/// <summary>
/// Flags the student IDs that were entered more than once. An ID is not verified, so it never joins two rows.
/// </summary>
internal sealed class RepeatedStudentIds(IEnumerable<ClassMember> members)
{
    private readonly Dictionary<string, int> _repeated = members
        .Where(member => member.StudentId.Length > 0)
        .CountBy(member => StudentIds.Normalize(member.StudentId))
        .Where(id => id.Value > 1)
        .ToDictionary();

    /// <summary>A warning that names no student, so it can appear while names are hidden. Null if none.</summary>
    public string? Warning =>
        _repeated.Count == 0 ? null : TextTemplate.Format(TeachText.RepeatedIds, _repeated.Values.Sum());

    /// <summary>Returns the ID, with a note if it is repeated.</summary>
    public string Describe(string id) =>
        _repeated.ContainsKey(StudentIds.Normalize(id)) ? TextTemplate.Format(ClassroomText.StudentIdRepeated, id) : id;
}

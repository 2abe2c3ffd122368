namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>A student in a class, known by a nickname that is unique within the class.</summary>
/// <param name="Id">The hash of the secret in the student's browser. Never shown to other users.</param>
public sealed record ClassMember(string Id, string Nickname)
{
    /// <summary>The unverified ID that the student entered, or empty. Only the teacher may see it.</summary>
    public string StudentId { get; init; } = "";

    public DateTimeOffset? JoinedAt { get; init; }

    /// <summary>The results of the steps that the student has attempted, by step ID.</summary>
    public ImmutableDictionary<string, StepResult> StepResults { get; init; } = [];

    /// <summary>Returns true for an ID that is empty, or that is short and cannot be a spreadsheet formula.</summary>
    public static bool IsValidStudentId(string id) => id.Length == 0
        || (id.Length <= ClassLimits.MaxStudentIdLength && char.IsLetterOrDigit(id[0])
            && id.All(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '.' or '-' or '_' or '/' or '@'));
}

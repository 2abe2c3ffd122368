using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>
/// Decides what a browser may see of the lessons, and change in them, and whether it is a teacher's. A denial reason
/// is user-facing, and null if the action is allowed. There is one instance per circuit.
/// </summary>
/// <remarks>
/// Without a teacher password, a student can start a class too, so a teacher is trusted only if every older class is
/// unattended. With a password, every class was started by a teacher, so the teacher of any open class is trusted.
/// Between classes, the password identifies a teacher, or else an access token with the admin scope does.
/// </remarks>
public sealed class LessonAccess(
    ClassroomRegistry classrooms, ClassMemberships memberships, TeacherPassword password, IVisitorAccessor visitor,
    IRunRegistry runs, HostingMode hosting)
{
    private static readonly char[] AddressSeparators = ['/', '?', '&', '=', '#'];

    private bool IsAdmin => visitor.Current.Scopes.HasFlag(AccessScope.Admin);

    /// <summary>Rereads the browser's credentials, which another tab may have changed.</summary>
    public ValueTask RefreshAsync() => SafeJsInterop.TryInvokeAsync(memberships.LoadAsync);

    /// <summary>Applies to answer sheets, to lectures, and to the source text of lessons.</summary>
    public string? GetAnswersDenialReason() =>
        IsTrusted() ? null
        : visitor.Current.HasSignedIn && !IsAdmin ? ClassAccessText.NeedsAdminScope
        : password.IsSet ? ClassAccessText.NeedsPassword
        : GetProtectedClasses().Count == 0 ? null
        : classrooms.All.Any(memberships.IsTeacherOf) ? ClassAccessText.OlderClassIsOpen
        : ClassAccessText.ClassIsOpen;

    /// <summary>Applies to saving and deleting lessons.</summary>
    public string? GetChangeDenialReason() =>
        GetAnswersDenialReason() ?? visitor.Current.GetDenialReason(AccessScope.Admin);

    /// <summary>Applies to taking a lesson and to its handout, whose later steps give away earlier answers.</summary>
    public string? GetLessonDenialReason(string lessonId) => DenyDuringVote(GetProtectedClasses(), state =>
        state.CurrentPrediction!.Definition.StepId.StartsWith(lessonId + "/", StringComparison.Ordinal));

    /// <summary>Applies to a page whose address names a question's run, which already contains the outcome.</summary>
    public string? GetRunDenialReason(string address) => DenyDuringVote(GetProtectedClasses(), state =>
        QuestionRun.IsNamedBy(state, address.Split(AddressSeparators).Select(Uri.UnescapeDataString), runs));

    /// <summary>Applies to asking, editing or revealing a lesson's question while an older class votes on it.</summary>
    public string? GetQuestionDenialReason(ClassroomCode asking, PredictionDefinition question) => DenyDuringVote(
        GetProtectedClasses().TakeWhile(classroom => classroom.Code != asking),
        state => question.HasDemonstration && state.CurrentPrediction!.Definition.StepId == question.StepId);

    /// <summary>Returns true if this browser may see other users' private runs.</summary>
    public bool SeesAllRuns() => !classrooms.HidesPrivateRuns(hosting) || IsTrusted();

    /// <summary>Returns true if this browser belongs to a teacher, and not to a student who started a class.</summary>
    public bool IsTrusted()
    {
        var open = classrooms.All;
        if (password.IsSet)
        {
            return open.Any(memberships.IsTeacherOf) || (memberships.IsSignedIn && IsAdmin);
        }

        return open.Count == 0
            ? hosting.IdentifiesTeachers && IsAdmin
            : open.Any(memberships.IsTeacherOf)
                && open.TakeWhile(classroom => !memberships.IsTeacherOf(classroom)).All(older => older.IsUnattended);
    }

    /// <summary>
    /// Returns the classes that restrict other browsers, oldest first. A forgotten class stays open for days, so it
    /// must yield to a class that is being taught, and must not lock out a lone user.
    /// </summary>
    private IReadOnlyList<Classroom> GetProtectedClasses()
    {
        var open = classrooms.All;
        IReadOnlyList<Classroom> attended = [.. open.Where(classroom => !classroom.IsUnattended)];
        var isShared = hosting.AllowsRemoteClients || visitor.Current.HasSignedIn;
        return attended.Count == 0 && isShared ? open : attended;
    }

    /// <param name="isAffected">Called only for a class whose current prediction is open.</param>
    private string? DenyDuringVote(IEnumerable<Classroom> candidates, Func<ClassState, bool> isAffected)
    {
        // Only the oldest affected class counts, so a later class cannot lock out an earlier class's teacher.
        var voting = candidates.FirstOrDefault(classroom =>
            classroom.State is { CurrentPrediction.State: PredictionState.Open } state && isAffected(state));
        return voting is null || memberships.IsTeacherOf(voting) || IsTrusted()
            ? null
            : ClassAccessText.VotingIsOpen;
    }
}

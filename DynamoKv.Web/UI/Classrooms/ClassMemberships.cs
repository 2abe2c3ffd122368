// Stores the credentials that identify a browser as a teacher or student of a class.
using System.Text.Json;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>A browser's credential for a class. The archive holds only the secret's hash.</summary>
public sealed record ClassMembership(string Code, string Secret);

/// <summary>
/// Keeps this browser's class credentials in local storage, never in a cookie, path or query. Only a student's
/// credential can leave the browser in a link, and only in its fragment. There is one instance per circuit.
/// </summary>
public sealed class ClassMemberships(IJSRuntime browser, TeacherSignIns signIns) : IAsyncDisposable
{
    private const string TeacherStorageKey = "dynamokv-teaches";
    private const string MemberStorageKey = "dynamokv-takes-part";
    private const string TicketStorageKey = "dynamokv-teacher-ticket";

    private readonly ScriptModule _script = new(browser, "./js/class.js");
    private string? _ticket;
    private int _changeCount;

    public bool IsLoaded { get; private set; }

    /// <summary>True if this browser has entered the teacher password, whether or not it teaches a class.</summary>
    public bool IsSignedIn => _ticket is { } ticket && signIns.IsValid(ticket);

    /// <summary>True if this browser must enter the teacher password before it starts or takes over a class.</summary>
    public bool NeedsPassword => signIns.IsRequired && !IsSignedIn;

    /// <summary>The credential for the class that this browser teaches, or null if there is none.</summary>
    public ClassMembership? TeacherMembership { get; private set; }

    /// <summary>The credential for the class that this browser has joined, or null if there is none.</summary>
    public ClassMembership? StudentMembership { get; private set; }

    /// <summary>Loads the credentials from local storage. Changes made during the load take precedence.</summary>
    public async ValueTask LoadAsync()
    {
        using var pending = PendingScripts.Of(browser).Begin();
        var before = _changeCount;
        if (await _script.CallAsync<string?>("read", TeacherStorageKey) is not (true, var teacher)
            || await _script.CallAsync<string?>("read", MemberStorageKey) is not (true, var member))
        {
            return;
        }

        var ticket = signIns.IsRequired ? (await _script.CallAsync<string?>("read", TicketStorageKey)).Value : null;
        if (before == _changeCount)
        {
            (TeacherMembership, StudentMembership, _ticket) = (ParseMembership(teacher), ParseMembership(member), ticket);
        }

        IsLoaded = true;
    }

    public bool IsTeacherOf(Classroom classroom) => TeacherMembership?.Code == classroom.Code.Text && classroom.IsTeacherKey(TeacherMembership.Secret);

    public Classroom? FindTaughtClass(ClassroomRegistry classrooms) =>
        FindClassroom(classrooms, TeacherMembership) is { } classroom && IsTeacherOf(classroom) ? classroom : null;

    /// <summary>Finds one of the teacher's runs in the class that this browser teaches, or returns null.</summary>
    public IClusterSession? FindTeacherRun(ClassroomRegistry classrooms, string run) =>
        FindTaughtClass(classrooms)?.Runs.FindTeacherRun(run);

    /// <summary>Closes a class run. Returns false unless the user is the teacher or the run's owner.</summary>
    public bool TryCloseRun(ClassroomRegistry classrooms, string run)
    {
        return FindTaughtClass(classrooms)?.Runs.Close(run, member: null) == true
            || (FindClassroom(classrooms, StudentMembership) is { } joined && FindMember(joined.State) is { } member && joined.Runs.Close(run, member.Id));
    }

    /// <summary>Returns the student that this browser joined the class as, or null if it has not joined.</summary>
    public ClassMember? FindMember(ClassState classroom) => StudentMembership?.Code == classroom.Code.Text
        ? classroom.FindMember(ClassSecret.Hash(StudentMembership.Secret))
        : null;

    /// <summary>Returns the class that this browser has joined and the student in it, or null.</summary>
    public (Classroom Classroom, ClassMember Member)? FindJoinedClass(ClassroomRegistry classrooms) =>
        FindSeat(classrooms, StudentMembership);

    /// <summary>Returns the class and the student that a student's credential identifies, or null.</summary>
    public static (Classroom Classroom, ClassMember Member)? FindSeat(
        ClassroomRegistry classrooms, ClassMembership? student) =>
        student is not null && FindClassroom(classrooms, student) is { } joined
        && joined.State.FindMember(ClassSecret.Hash(student.Secret)) is { } member
            ? (joined, member)
            : null;

    /// <summary>Returns false if the input is not the teacher password.</summary>
    public async ValueTask<bool> TrySignInAsync(string input)
    {
        if (signIns.TrySignIn(input) is not { } ticket)
        {
            return false;
        }

        _ticket = ticket;
        await StoreTextAsync(TicketStorageKey, ticket);
        return true;
    }

    /// <summary>Ends the sign-in in every tab of this browser.</summary>
    public async ValueTask SignOutAsync()
    {
        if (_ticket is { } ticket)
        {
            signIns.SignOut(ticket);
            await StoreTextAsync(TicketStorageKey, null);
        }
    }

    public async ValueTask SaveTeacherAsync(Classroom classroom)
    {
        TeacherMembership = new ClassMembership(classroom.Code.Text, classroom.TeacherKey);
        await StoreAsync(TeacherStorageKey, TeacherMembership);
    }

    public async ValueTask SaveMemberAsync(ClassroomCode code, string secret)
    {
        StudentMembership = new ClassMembership(code.Text, secret);
        await StoreAsync(MemberStorageKey, StudentMembership);
    }

    public async ValueTask ClearTeacherAsync()
    {
        TeacherMembership = null;
        await StoreAsync(TeacherStorageKey, null);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.ReleaseAsync();

    private ValueTask StoreAsync(string name, ClassMembership? membership) =>
        StoreTextAsync(name, membership is null ? null : JsonSerializer.Serialize(membership));

    private async ValueTask StoreTextAsync(string name, string? text)
    {
        _changeCount++;
        await _script.CallAsync("keep", name, text);
    }

    private static Classroom? FindClassroom(ClassroomRegistry classrooms, ClassMembership? membership) =>
        membership is not null && ClassroomCode.Parse(membership.Code) is { } code ? classrooms.Find(code) : null;

    private static ClassMembership? ParseMembership(string? text)
    {
        try
        {
            return text is null ? null : JsonSerializer.Deserialize<ClassMembership>(text) is { Code: not null, Secret: not null } membership ? membership : null;
        }
        catch (JsonException)
        {
            return null; // The stored value is from another application or version.
        }
    }
}

using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>
/// The user of a server that runs with --class and without access tokens. A teacher's browser has all scopes. Any other
/// browser has only the read scope, which still lets it create and control its own runs.
/// </summary>
public sealed class ClassVisitor(ClassroomRegistry classrooms, ClassMemberships memberships) : IVisitorAccessor
{
    /// <inheritdoc/>
    public Visitor Current => memberships.IsSignedIn || memberships.FindTaughtClass(classrooms) is not null
        ? Visitor.Anonymous
        : Visitor.Anonymous with { Scopes = AccessScope.Read, IsStudent = true };
}

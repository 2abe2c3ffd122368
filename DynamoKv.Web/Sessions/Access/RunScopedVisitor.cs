namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// A visitor's scopes for one run. A simulation that the visitor's browser created affects no other user, so the read
/// scope allows everything in it. In every other run, the visitor has only the scopes of the access token.
/// </summary>
internal sealed class RunScopedVisitor(IVisitorAccessor visitor, Func<bool> isCreator) : IVisitorAccessor
{
    public Visitor Current => visitor.Current is var user && user.Scopes.HasFlag(AccessScope.Read) && isCreator()
        ? user with { Scopes = AccessScopes.All }
        : user;

    public CancellationToken SignOutToken => visitor.SignOutToken;
}

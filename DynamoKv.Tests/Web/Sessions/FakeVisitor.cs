using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Tests.Sessions;

/// <summary>A fake visitor for component tests. By default, the visitor has every scope without signing in.</summary>
internal sealed class FakeVisitor : IVisitorAccessor
{
    public AccessScope Scopes { get; set; } = AccessScopes.All;

    public CancellationToken SignOutToken { get; set; }

    public Visitor Current => new("tester from nowhere", Scopes) { HasSignedIn = Scopes != AccessScopes.All };
}

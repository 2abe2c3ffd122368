using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Wasm;

/// <summary>The single user of the static site, who has all permissions.</summary>
internal sealed class StaticSiteVisitor : IVisitorAccessor
{
    /// <inheritdoc/>
    public Visitor Current => Visitor.Anonymous;
}

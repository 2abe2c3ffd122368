// Layering test fixtures: a valid node, a node that depends on a projection, and a node that depends on ASP.NET Core.
using DynamoKv.Tests.Architecture.Wrong.Engine.Projections;

namespace DynamoKv.Tests.Architecture.Wrong.Engine.Node;

internal sealed class NodeThatIsRight;

internal sealed class NodeThatReadsLogs
{
    public static ProjectionInsideANode? Projection => null;
}

internal sealed class NodeThatServesPages
{
    public static Microsoft.AspNetCore.Http.IResult? Page => null;
}

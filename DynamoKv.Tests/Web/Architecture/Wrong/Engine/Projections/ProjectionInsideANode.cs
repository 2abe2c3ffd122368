// Layering test fixture: a projection that deliberately depends on a node instead of its event log.
using DynamoKv.Tests.Architecture.Wrong.Engine.Node;

namespace DynamoKv.Tests.Architecture.Wrong.Engine.Projections;

internal sealed class ProjectionInsideANode
{
    public static NodeThatIsRight? Node => null;
}

// Layering test fixtures: types that deliberately depend on a higher layer, directly and inside a lambda.
using DynamoKv.Tests.Architecture.Wrong.Engine.Node;

namespace DynamoKv.Tests.Architecture.Wrong.Engine.Ring;

internal sealed class RingThatKnowsTheNode
{
    public static NodeThatIsRight? Node => null;
}

internal sealed class RingWithALambdaAboutTheNode
{
    public static Func<string> Name => () => new NodeThatIsRight().ToString()!;
}

// Layering test fixtures: a valid endpoint, and an endpoint that depends on a UI panel.
using DynamoKv.Tests.Architecture.Wrong.Web.UI.Lab;

namespace DynamoKv.Tests.Architecture.Wrong.Web.Api;

internal sealed class EndpointThatIsRight;

internal sealed class EndpointThatKnowsAPanel
{
    public static PanelThatIsRight? Panel => null;
}

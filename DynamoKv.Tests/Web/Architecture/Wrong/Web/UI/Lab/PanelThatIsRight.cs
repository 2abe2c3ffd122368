// Layering test fixtures: a valid panel and a panel that depends on the API.
using DynamoKv.Tests.Architecture.Wrong.Web.Api;

namespace DynamoKv.Tests.Architecture.Wrong.Web.UI.Lab;

internal sealed class PanelThatIsRight;

internal sealed class PanelThatKnowsTheServer
{
    public static EndpointThatIsRight? Endpoint => null;
}

// Layering test fixture: a session that deliberately depends on a UI panel.
using DynamoKv.Tests.Architecture.Wrong.Web.UI.Lab;

namespace DynamoKv.Tests.Architecture.Wrong.Web.Sessions;

internal sealed class SessionThatKnowsAPanel
{
    public static PanelThatIsRight? Panel => null;
}

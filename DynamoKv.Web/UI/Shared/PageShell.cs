namespace DynamoKv.Web.UI.Shared;

/// <summary>
/// What the layout offers to a page, as a cascading value. The instance is also the ID of the top bar's section for the
/// page's buttons. A page that fills the window receives none.
/// </summary>
public sealed class PageShell(Action showHelp, Action hideHelp)
{
    public void ShowHelp() => showHelp();

    public void HideHelp() => hideHelp();
}

// Tests the Lab's export menu.
using Bunit;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Tests.UI.Lab;

public sealed class ExportMenuTests : ComponentTestBase
{
    [Fact]
    public void Each_run_export_is_a_download_link()
    {
        var links = RenderMenu(ViewKind.Ring).FindAll("a[download]");
        Assert.Equal(
            ["log", "shiviz", "html", "scenario"], links.Select(link => link.GetAttribute("href")!["api/v1/runs/main/export/".Length..]));
        Assert.All(links, link => Assert.StartsWith(TextTemplate.Format(LabText.SaveAs, ""), link.GetAttribute("aria-label"), StringComparison.Ordinal));
    }

    [Fact]
    public void A_view_can_be_copied_or_exported_as_svg_png_or_csv()
    {
        var exports = new List<string>();
        var menu = RenderMenu(ViewKind.Flow, choice => exports.Add($"{choice.View.UrlName} {choice.Format}"));
        for (var index = 0; index < 4; index++)
        {
            menu.FindAll("li button")[index].Click();
        }

        Assert.Equal(["flow copy", "flow svg", "flow png", "flow csv"], exports);
    }

    [Fact]
    public void Image_export_is_disabled_for_a_view_without_a_diagram()
    {
        var buttons = RenderMenu(ViewKind.Log).FindAll("li button");
        Assert.Equal([true, true, true, false], buttons.Select(button => button.HasAttribute("disabled")));
        Assert.Equal(LabText.NoDiagram, buttons[0].GetAttribute("title"));
    }

    private IRenderedComponent<ExportMenu> RenderMenu(ViewKind kind, Action<(ViewDescriptor View, string Format)>? onExport = null) => BunitContext.Render<ExportMenu>(with => with
        .Add(menu => menu.Session, Harness.Main).Add(menu => menu.Views, [ViewCatalog.Find(kind)!]).Add(menu => menu.OnExport, choice => onExport?.Invoke(choice)));
}

// Tests the URL format that encodes a run, branch, event, views and selection.
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Tests.UI.Views;

public sealed class LabUrlTests
{
    [Fact]
    public void A_selection_round_trips_through_its_text_form()
    {
        var selection = new Selection
        {
            Node = new NodeId("C"),
            Key = Key.Of("cart:alice & bob"),
            Operation = new OperationId(new NodeId("n-1"), 12),
            Message = 7,
            Event = 99,
        };
        Assert.Equal(selection, SelectionSerializer.Parse(SelectionSerializer.Format(selection), selection.Key?.Text));
        Assert.Equal(Selection.None, SelectionSerializer.Parse(SelectionSerializer.Format(Selection.None), null));

        var asked = new Selection { Key = Key.Of("cart:lena"), PredictionKey = Key.Of("cart:lena") };
        Assert.Equal(asked, SelectionSerializer.Parse(SelectionSerializer.Format(asked), "cart:lena"));
    }

    [Theory]
    [InlineData("node:-x,op:A,msg:-1,event:many,colour:red,plain")]
    [InlineData(",,::,op:.7")]
    public void Invalid_parts_of_a_selection_are_ignored(string text) =>
        Assert.Equal(Selection.None, SelectionSerializer.Parse(text, null));

    [Fact]
    public void A_url_omits_parameters_that_have_their_default_value()
    {
        Assert.Equal("lab/main", new LabUrl("main", null, null, ViewCatalog.Overview, Selection.None).Format());
        Assert.Equal(
            "lab/main?b=run-2&e=40&sel=msg%3A3&k=a%26b",
            new LabUrl("main", "run-2", 40, ViewCatalog.Overview,
                new Selection { Message = 3, Key = Key.Of("a&b") }).Format());
    }

    [Fact]
    public void Every_view_is_listed_once_in_shortcut_order()
    {
        Assert.Equal(ViewCatalog.All.Select(view => view.Kind).Distinct().Order(), ViewCatalog.All.Select(view => view.Kind));
        Assert.All(ViewCatalog.All, view => Assert.NotNull(view.Component.GetProperty("Context")));
    }

    [Fact]
    public void Unknown_views_in_the_url_are_ignored()
    {
        Assert.Equal([ViewKind.Ring], ViewCatalog.Parse("nothing, ring,ring"));
        Assert.Equal([ViewKind.Ring], ViewCatalog.Parse(""));
        Assert.Equal([ViewKind.Ring], ViewCatalog.Toggle([ViewKind.Ring], ViewKind.Ring));
        Assert.Equal([ViewKind.Flow], ViewCatalog.Toggle([ViewKind.Ring, ViewKind.Flow], ViewKind.Ring));
        Assert.Equal(
            [ViewKind.Flow, ViewKind.Versions, ViewKind.Merkle, ViewKind.Log],
            ViewCatalog.Toggle(ViewCatalog.Overview, ViewKind.Log));
    }
}

namespace DynamoKv.Web.UI.Views;

/// <summary>An entry in one of a view's drop-down lists.</summary>
public readonly record struct ViewOption(string Value, string Label)
{
    public static ViewOption ForNode(NodeId node) => new(node.Value, node.Value);

    public static ViewOption ForNumber(int number, string label) =>
        new(number.ToString(CultureInfo.InvariantCulture), label);
}

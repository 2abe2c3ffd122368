namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>A piece of lesson text that has a single style.</summary>
internal sealed record LessonFragment(string Text)
{
    public bool IsCode { get; init; }

    public bool IsEmphasis { get; init; }

    /// <summary>The style of the node that the text names, or null if the text is not a node's name.</summary>
    public NodeStyle? Node { get; init; }
}

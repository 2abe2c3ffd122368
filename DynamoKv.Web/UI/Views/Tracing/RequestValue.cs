namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>A value that a request wrote, read or repaired.</summary>
/// <param name="IsDeleted">True for a tombstone, and for a value that has expired by the time on display.</param>
public sealed record RequestValue(string Text, bool IsDeleted = false)
{
    /// <summary>Returns the label's text and style. Only a current value gets the default, yellow style.</summary>
    internal (string Text, string CssClass) ToLabel(string cssClass = "", bool isStale = false) =>
        (Text, cssClass + (IsDeleted ? " is-deleted" : isStale ? " is-old" : ""));
}

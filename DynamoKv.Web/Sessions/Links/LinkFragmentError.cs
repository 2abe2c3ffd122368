namespace DynamoKv.Web.Sessions.Links;

/// <summary>The reason that the content of a link's fragment cannot be read.</summary>
internal enum LinkFragmentError
{
    None,

    /// <summary>The content is truncated, altered or invalid.</summary>
    Damaged,

    TooLarge,

    /// <summary>A later release created the link.</summary>
    NewerFormat,
}

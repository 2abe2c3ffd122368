namespace DynamoKv.Web.Sessions.Links;

/// <summary>Creates and reads links that contain an experiment's scenario text, so they work on any server.</summary>
internal static class ExperimentLink
{
    public const string Path = "experiments/new";

    /// <summary>Returns a URL relative to the application's base path, or null if the text is too long.</summary>
    public static string? Create(string text) =>
        text.Length < UrlTextCodec.MaxLength
        && UrlTextCodec.Encode(text) is { Length: <= LinkLimits.MaxContentLength } packed
            ? $"{Path}?file={packed}"
            : null;

    /// <summary>Returns the scenario text in the value of a link's <c>file</c> parameter.</summary>
    /// <exception cref="InvalidDataException">The link is damaged. The message is suitable for the user.</exception>
    public static string Read(string parameter) => UrlTextCodec.Decode(parameter) switch
    {
        "" => throw new InvalidDataException("The link is incomplete. Copy the entire link and try again."),
        { Length: >= UrlTextCodec.MaxLength } =>
            throw new InvalidDataException(FormattableString.Invariant(
                $"The experiment in this link reaches the limit of {UrlTextCodec.MaxLength:N0} characters. Ask for its file instead.")),
        var text => text,
    };
}

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>Remembers where a lecturer left a lecture to visit another page. There is one instance per circuit.</summary>
internal sealed class LectureBookmark
{
    /// <summary>The address at which the lecture continues, or null if no lecture is interrupted.</summary>
    public string? Url { get; set; }

    /// <summary>The run that the lecture left open for the Lab, or null.</summary>
    public string? RunName { get; set; }
}

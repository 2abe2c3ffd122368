namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Where a slide is in its lecture.</summary>
/// <param name="Number">The one-based number of the slide.</param>
/// <param name="Url">The address at which the lecture continues from the slide.</param>
public sealed record SlideLocation(string LectureTitle, string Number, int Count, string Url);

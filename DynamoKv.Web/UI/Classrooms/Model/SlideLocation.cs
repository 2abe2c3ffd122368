namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Where a slide is in its lecture. The field names are part of the stored format of a class.</summary>
/// <param name="Number">The one-based number of the slide.</param>
/// <param name="Url">The address of the slide's first phase.</param>
/// <param name="IsFromFile">True if the lesson is a file that only the lecturer's browser has.</param>
public sealed record SlideLocation(string LectureTitle, string Number, int Count, string Url, bool IsFromFile);

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>A tracked lesson step, shown as a column of the progress grid. The ID is unique across lessons.</summary>
public sealed record ClassStep(string Id, string Title, int? LessonNumber = null);

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The latest slide that a class was shown. It outlives the lecturer's page.</summary>
/// <param name="RunName">The run in the slide's picture.</param>
public sealed record ClassLecture(Slide Slide, string RunName)
{
    /// <summary>True once the teacher has presented something else.</summary>
    public bool IsHidden { get; init; }

    /// <summary>True if the teacher has since asked a question that is not on the slide.</summary>
    public bool HasOtherQuestion { get; init; }
}

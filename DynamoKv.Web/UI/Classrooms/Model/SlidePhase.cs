namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>How far a lecturer has taken a step. The names appear in a lecture's address.</summary>
public enum SlidePhase
{
    /// <summary>The step's text is shown, without its question or solution.</summary>
    Introduced,

    /// <summary>The question is shown, and a class can vote.</summary>
    Asked,

    /// <summary>Voting has ended.</summary>
    Closed,

    /// <summary>The picture shows the outcome, but the answer is not marked yet.</summary>
    Demonstrated,

    /// <summary>The answer to a question, or the solution of a task, is shown.</summary>
    Revealed,
}

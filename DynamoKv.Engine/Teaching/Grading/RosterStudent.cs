namespace DynamoKv.Engine.Grading;

/// <summary>A student in a gradebook.</summary>
/// <param name="Ids">Every ID, login and email address that the student might have entered.</param>
/// <param name="PlatformId">The number in the names of the student's downloaded files, or empty if it is unknown.</param>
internal sealed record RosterStudent(int Row, string Name, string[] Ids, string PlatformId);

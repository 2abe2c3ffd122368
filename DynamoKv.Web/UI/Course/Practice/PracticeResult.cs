using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Practice;

/// <summary>A student's result for one practice question.</summary>
/// <param name="IsRight">Whether the first answer was right, or null if the solution was opened first.</param>
internal sealed record PracticeResult(PracticeTopic Topic, ulong Seed, bool? IsRight);

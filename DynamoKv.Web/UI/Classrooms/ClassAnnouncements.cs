using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Tells what the teacher announces to the whole class from playback and from one student's work.</summary>
internal static class ClassAnnouncements
{
    /// <summary>
    /// Returns true if anything has changed apart from the teacher's position and slide, the students and their
    /// answers. For example, the teacher has opened a vote or paused.
    /// </summary>
    public static bool Differ(ClassState? before, ClassState? after) =>
        !ReferenceEquals(before, after) && (before is null || after is null || Describe(before) != Describe(after));

    private static (ClassState, ClassPrediction?, int Questions, bool? IsPlaying) Describe(ClassState state) => (
        state with { Cursor = null, Lecture = null, Members = [], Predictions = [] },
        state.CurrentPrediction is { } vote
            ? vote with { Answers = ImmutableSortedDictionary<string, int>.Empty, AnswerTimes = [] }
            : null,
        state.Predictions.Count,
        state.Cursor?.IsPlaying);
}

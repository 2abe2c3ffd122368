namespace DynamoKv.Web.UI.Classrooms;

/// <summary>How the presentation has changed since a follower last fetched it.</summary>
internal enum FollowerChange
{
    None,

    /// <summary>Playback has continued. A page may show this change later, or skip it.</summary>
    Playback,

    /// <summary>The teacher has chosen another slide, position, view or selection. A page shows it at once.</summary>
    TeacherMoved,
}

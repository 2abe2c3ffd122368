// Closes and deletes the runs of a class.

namespace DynamoKv.Web.UI.Classrooms.Model;

public sealed partial class ClassroomRuns
{
    /// <summary>Closes a run. Students can close their own runs, and the teacher can close any run.</summary>
    /// <param name="member">The student's ID, or null for the teacher.</param>
    /// <returns>False if the run is not open in this class or belongs to another user.</returns>
    public bool Close(string run, string? member)
    {
        IClusterSession? session;
        lock (_gate)
        {
            session = _openRunsByOwner.Where(pair => member is null || pair.Key == member).SelectMany(pair => pair.Value).FirstOrDefault(one => one.Name == run && IsOpen(one));
        }

        Close(session is null ? [] : [session]);
        Stored.ReleaseTeacherRuns(id => id == session?.ArchiveStatus.ArchiveId);
        return session is not null;
    }

    /// <summary>Makes the class delete a student's run when it ends. The run uses none of the class's slots.</summary>
    internal void AddStudentRun(IClusterSession run) => Stored.Add(run, isTeachers: false);

    /// <summary>Closes the students' runs and deletes them from the archive.</summary>
    internal void DeleteStudentRuns()
    {
        string[] members;
        lock (_gate)
        {
            members = [.. _openRunsByOwner.Keys.Where(owner => owner != TeacherOwnerId)];
        }

        Array.ForEach(members, CloseStudentRuns);
        Stored.DeleteStudentRuns();
    }

    /// <summary>Unlocks the teacher's runs, which remain after the class ends.</summary>
    internal void End()
    {
        lock (_gate)
        {
            _hasEnded = true;
            foreach (var hold in _accessRestrictions.Values)
            {
                hold.Dispose();
            }

            _accessRestrictions.Clear();
            _openRunsByOwner.Clear();
        }

        ReleasePresentedRun();
        Stored.ReleaseTeacherRuns(_ => true);
    }

    private void CloseStudentRuns(string member)
    {
        IClusterSession[] before;
        lock (_gate)
        {
            before = [.. GetOpenRuns(member)];
            _openRunsByOwner.Remove(member);
        }

        Close(before);
        foreach (var session in before)
        {
            Stored.Add(session, isTeachers: false); // The run had no archive ID at first if the disk was full.
        }
    }

    private void Close(IEnumerable<IClusterSession> sessions)
    {
        foreach (var session in sessions.Where(IsOpen))
        {
            ReleaseHold(session);
            _registry.Close(session.Name);
        }
    }

    private void ReleaseHold(IClusterSession session)
    {
        lock (_gate)
        {
            if (_accessRestrictions.Remove(session, out var hold))
            {
                hold.Dispose();
            }
        }
    }
}

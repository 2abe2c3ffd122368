using DynamoKv.Engine.Assignments;

namespace DynamoKv.Engine.Grading;

/// <summary>Assigns graded files to the students of a gradebook. A file that could belong to two students counts for neither.</summary>
internal sealed class RosterMatcher
{
    private const int MaxReasonLength = 200;

    private readonly Gradebook _book;
    private readonly GradebookScaling _scaling;
    private readonly List<RosterStudent> _students;
    private readonly ILookup<string, RosterStudent> _byId;
    private readonly ILookup<string, RosterStudent> _byName;
    private readonly ILookup<string, RosterStudent> _byPlatformId;

    public RosterMatcher(Gradebook book, GradebookScaling scaling)
    {
        (_book, _scaling, _students) = (book, scaling, [.. book.Students]);
        _byId = _students
            .SelectMany(
                student => student.Ids.SelectMany(id => new[] { id, id.Split('@')[0] }).Select(StudentIds.Normalize).Distinct(),
                (student, id) => (student, id))
            .ToLookup(pair => pair.id, pair => pair.student);
        _byName = _students.ToLookup(student => NormalizeName(student.Name));
        _byPlatformId = _students.ToLookup(student => student.PlatformId);
    }

    /// <summary>Enters each student's highest score, and returns what the teacher must know or review.</summary>
    public List<string> Fill(IEnumerable<GradeRow> rows)
    {
        var matches = rows.Select(row => (Row: row, Match: Match(row))).ToList();
        var files = matches.ToLookup(one => one.Match.Student, one => one.Row);
        return
        [
            .. _students.SelectMany(student => Enter(student, [.. files[student]])),
            .. matches.Where(one => one.Match.Problem is not null)
                .Select(one => $"{(one.Match.Student is null ? "Unmatched" : "Review")}: {one.Row.File}. {one.Match.Problem}"),
        ];
    }

    private List<string> Enter(RosterStudent student, GradeRow[] files)
    {
        var exported = _book.GetGrade(student);
        if (exported is not null && Gradebook.IsExemption(exported))
        {
            var unused = files is [] ? "" : $" Not entered: {string.Join(", ", files.Select(row => row.File))}.";
            var status = Gradebook.IsExcused(exported) ? "Excused" : "Not applicable";
            return [$"{status}: {student.Name} keeps the grade {exported}.{unused}"];
        }

        if (Array.Find(files, row => !row.UnknownItems.IsEmpty) is { } misfit)
        {
            return
            [
                $"Not entered: {student.Name} has work for items that the assignment does not have, in {misfit.File}. "
                + "The grade is unchanged.",
            ];
        }

        if (files.MaxBy(row => (row.IsGraded, row.Points)) is not { } best)
        {
            return [$"Missing: {student.Name} has no matching file. The grade is unchanged."];
        }

        List<string> notes =
        [
            .. files.Where(row => !row.IsGraded)
                .Select(row => $"Not graded: {row.File} of {student.Name}. {GradeText.Shorten(row.Reason, MaxReasonLength)}"),
        ];
        if (exported is not null && !best.IsGraded)
        {
            return [.. notes, $"Kept: {student.Name} has no file that could be graded, and keeps the grade {exported}."];
        }

        if (files.Length > 1)
        {
            notes.Add($"Resubmission: {student.Name} has {files.Length} files. The highest score counts: {best.File}.");
        }

        var points = _scaling.Apply(best.Points);
        if (exported is not null && Gradebook.ParsePoints(exported) != points)
        {
            notes.Add($"Replaced: {student.Name} had {exported}, and now has {GradeSheet.FormatPoints(points)}.");
        }

        _book.SetPoints(student, points);
        return notes;
    }

    // The platforms drop punctuation from the names of files.
    private static string NormalizeName(string name) => string.Concat(StudentIds.Normalize(name).Where(char.IsLetterOrDigit));

    // With anonymous submissions, the folder is named "Participant" and the row "Participant 101".
    private static bool HasName(RosterStudent student, string folderName) =>
        NormalizeName(student.Name) is var name
        && (name == NormalizeName(folderName) || name == NormalizeName(folderName + student.PlatformId));

    private (RosterStudent? Student, string? Problem) Match(GradeRow row)
    {
        var user = PlatformUser.FromPath(row.File);
        RosterStudent[] named = [.. _byId[StudentIds.Normalize(row.Student)]];
        RosterStudent[] uploaders = user is null ? []
            : user.IsCanvas == _book.IsCanvas && _students[0].PlatformId.Length > 0 ? [.. _byPlatformId[user.Id]]
            : [.. _byName[NormalizeName(user.Name)]];

        // Moodle names the folder of a group after the group's name and ID, and that ID can be anyone's participant number.
        if (user is { IsCanvas: false } && _book.IsWorksheet && !Array.Exists(uploaders, one => HasName(one, user.Name)))
        {
            return (null, $"No participant is named '{user.Name}' and has the number {user.Id}. "
                + "If this is a group, enter its members' grades yourself.");
        }

        return (uploaders, named) switch
        {
            _ when uploaders.Intersect(named).ToArray() is [var both] => (both, null),
            ([], [var only]) => (only, user is null ? null : $"It counts for {only.Name}, but {user.Name} uploaded it."),
            ([var only], []) => (only, row.Evidence is null ? null : $"It counts for {only.Name}, but has the unknown ID '{row.Student}'."),
            ([var uploader], [var other]) => (null, $"{uploader.Name} uploaded it, but it has the ID of {other.Name}."),
            ([], []) => (null, $"No student has the ID '{row.Student}'."),
            _ => (null, "It matches several students."),
        };
    }
}

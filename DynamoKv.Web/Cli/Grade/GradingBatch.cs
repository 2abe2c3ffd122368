using System.Security.Cryptography;
using DynamoKv.Engine.Grading;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>Grades files in parallel and writes their replays. A bad file affects only its own row.</summary>
internal sealed class GradingBatch(ISubmissionGrader grader, GradeFolder output, GradingTimeLimit timeLimit)
{
    private const int MaxReasonLength = 2_000;
    private const int MaxReplayNameLength = 40;

    /// <summary>Returns the rows in the order of the files. After a cancellation, some rows are missing.</summary>
    public async Task<GradeRow[]> RunAsync(
        IReadOnlyList<SubmissionFile> files, int parallelism, CancellationToken cancellationToken)
    {
        var rows = new GradeRow?[files.Count];
        var students = NameStudents(files);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = parallelism,
            CancellationToken = cancellationToken,
        };
        try
        {
            await Parallel.ForAsync(0, files.Count, options, async (index, token) =>
                rows[index] = await GradeAsync(files[index], students[index], index + 1, token));
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The caller saves the rows that are complete.
        }

        return [.. rows.OfType<GradeRow>()];
    }

    // With one subfolder per student, exports of the same scenario all have the same name, so their paths are used.
    private static string[] NameStudents(IReadOnlyList<SubmissionFile> files)
    {
        var nested = files.Where(IsNested).ToLookup(file => Path.GetFileName(file.Name));
        return
        [
            .. files.Select(file => PlatformUser.FromPath(file.Name) is { } user ? user.Name
                : IsNested(file) && nested[Path.GetFileName(file.Name)].Count() > 1
                ? Path.ChangeExtension(file.Name, null)
                : Path.GetFileNameWithoutExtension(file.Name)),
        ];

        static bool IsNested(SubmissionFile file) => file.Name.Contains('/', StringComparison.Ordinal);
    }

    // The row number makes the name unique, and keeps it from being one that Windows reserves.
    private static string CreateReplayName(int number, string student)
    {
        var safe = student.Take(MaxReplayNameLength).Select(letter => char.IsLetterOrDigit(letter) ? letter : '-');
        return string.Create(CultureInfo.InvariantCulture, $"{number:000}-{string.Concat(safe)}").TrimEnd('-');
    }

    // Some scripts need invisible format characters, so text without control characters is left as it is.
    private static string Clean(string text) => text.Any(char.IsControl) ? TerminalText.Escape(text) : text;

    // An untrusted file may trigger any defect in the simulator, and the other files must still be graded.
    private static string Describe(Exception error) => error is GradingException
        ? error.Message
        : $"The simulation failed with {error.GetType().Name}: {error.Message}";

    private async Task<GradeRow> GradeAsync(
        SubmissionFile file, string defaultStudent, int number, CancellationToken cancellationToken)
    {
        string? hash = null;
        SubmissionGrade grade;
        try
        {
            var content = await timeLimit.RunAsync(_ => file.Read(), cancellationToken);
            hash = Convert.ToHexString(SHA256.HashData(content));
            grade = await timeLimit.RunAsync(token => grader.GradeAsync(content, token), cancellationToken);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            grade = SubmissionGrade.Fail(Describe(error));
        }

        grade = grade with { Reason = Clean(GradeText.Shorten(grade.Reason, MaxReasonLength)) };
        var student = Clean(grade.Student ?? defaultStudent);
        var name = CreateReplayName(number, student);
        var title = Clean(grade.Student is null ? file.Name : $"{student} ({file.Name})");
        List<(string Path, string Text)> pages;
        try
        {
            pages = await timeLimit.RunAsync(token => ReplayPages.Render(name, title, grade, token), cancellationToken);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            var reason = $"{grade.Reason} The replay is missing: {Clean(Describe(error))}";
            grade = grade with { Reason = reason, Replays = [] };
            pages = ReplayPages.Render(name, title, grade, cancellationToken);
        }

        pages.ForEach(page => output.WriteReplay(page.Path, page.Text));
        return new GradeRow(
            Clean(file.Name), student, grade.IsSolved, grade.Points, grade.Reason,
            [.. grade.Items.Select(item => item.Points)], $"{GradeFolder.ReplaysName}/{name}.html")
        {
            ContentHash = hash,
            IsGraded = grade.IsGraded,
            Evidence = grade.Evidence,
            UnknownItems = grade.UnknownItems,
            Review = grade.Review,
        };
    }
}

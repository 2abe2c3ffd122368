using System.Web;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Grading;

/// <summary>Renders the files that show a teacher how one submission was graded.</summary>
internal static class ReplayPages
{
    // A submission's replays share these frames, so that the replays of a large class stay small.
    private const int FramesPerSubmission = 400;
    private const int MinFramesPerReplay = 180;

    /// <summary>
    /// Returns NAME.html, and a page and a scenario for each run. The only run of a plain scenario takes the place of
    /// the overview.
    /// </summary>
    /// <param name="name">A file name without an extension.</param>
    /// <param name="title">Identifies the submission on each page.</param>
    public static List<(string Path, string Text)> Render(
        string name, string title, SubmissionGrade grade, CancellationToken cancellationToken)
    {
        List<(string Path, string Text)> files = [];
        var maxFrames = Math.Max(MinFramesPerReplay, FramesPerSubmission / Math.Max(1, grade.Replays.Length));
        foreach (var replay in grade.Replays)
        {
            var path = replay.Name.Length == 0 ? name : $"{name}/{replay.Name}";
            var reason = FindReason(grade, replay);
            var page = replay.GetRun(cancellationToken).RenderReplay($"{title}: {reason}", maxFrames);
            files.Add(($"{path}.yaml", ScenarioWriter.Write(replay.Scenario)));
            files.Add(($"{path}.html", page));
        }

        return grade.Replays is [{ Name: "" }]
            ? files
            : [.. files, ($"{name}.html", RenderOverview(name, title, grade))];
    }

    private static string FindReason(SubmissionGrade grade, GradedReplay replay) =>
        grade.Items.FirstOrDefault(item => item.Replays.Any(run => run.Name == replay.Name))?.Reason ?? grade.Reason;

    private static string RenderOverview(string name, string title, SubmissionGrade grade)
    {
        if (grade.Items.IsEmpty)
        {
            return RenderPage(title, grade.Reason, "<p>This file has no run to replay.</p>");
        }

        var table = new StringBuilder("<table><thead><tr><th scope=\"col\">Item<th scope=\"col\">Points")
            .Append("<th scope=\"col\">Reason<th scope=\"col\">Replays</thead><tbody>\n");
        foreach (var item in grade.Items)
        {
            var replays = grade.Replays.Where(replay => item.Replays.Any(run => run.Name == replay.Name));
            table.Append("<tr><td>").Append(Encode(item.Item.Title))
                .Append("<td>").Append(GradeSheet.FormatPoints(item.Points))
                .Append("&nbsp;of&nbsp;").Append(GradeSheet.FormatPoints(item.Item.Points))
                .Append("<td>").Append(Encode(item.Reason))
                .Append("<td>").AppendJoin("<br>", replays.Select(replay => RenderLinks(name, replay.Name)))
                .Append('\n');
        }

        var (points, maxPoints) = (grade.Points, grade.Items.Sum(item => item.Item.Points));
        var summary = $"Points: {GradeSheet.FormatPoints(points)} of {GradeSheet.FormatPoints(maxPoints)}";
        return RenderPage(title, summary, $"{table}</tbody></table>{string.Concat(grade.Feedback.Select(RenderFeedback))}");
    }

    private static string RenderFeedback(QuestionFeedback feedback) => $"\n<h2>{Encode(feedback.Title)}</h2>"
        + RenderParagraph("Question", [InlineMarkup.ToHtml(feedback.Question)])
        + RenderParagraph("Given answer", [Encode(feedback.Given ?? "Not answered.")])
        + RenderParagraph("Solution", feedback.Solution.Select(InlineMarkup.ToHtml));

    private static string RenderParagraph(string label, IEnumerable<string> htmlParts) =>
        string.Join('\n', htmlParts.Select(part => part.Trim())).Trim() is { Length: > 0 } html
            ? $"<p><b>{label}:</b> {html.ReplaceLineEndings("<br>")}</p>"
            : "";

    private static string RenderPage(string title, string summary, string bodyHtml) =>
        ReplayTemplate.HeadHtml.Replace("{{title}}", Encode(title), StringComparison.Ordinal)
        + $"<h1>{Encode(title)}</h1>\n<p class=\"summary\">{Encode(summary)}</p>\n{bodyHtml}\n</body></html>\n";

    private static string RenderLinks(string folder, string replay)
    {
        var path = $"{Uri.EscapeDataString(folder)}/{Uri.EscapeDataString(replay)}";
        return $"<a href=\"{path}.html\">{Encode(replay)}</a> (<a href=\"{path}.yaml\">scenario</a>)";
    }

    private static string Encode(string text) => HttpUtility.HtmlEncode(text);
}

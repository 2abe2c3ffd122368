using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Keeps a view from giving away the answer to a generated question.</summary>
internal static class OpenQuestionMask
{
    /// <param name="question">The unanswered question, or null to leave the context unchanged.</param>
    public static ViewContext Apply(AskedQuestion? question, ViewKind kind, ViewContext context)
    {
        var selection = context.Selection;
        return question is null ? context : context with
        {
            Selection = selection with { PredictionKey = question.About ?? selection.PredictionKey },
            ComparedVersions = question.Compared,
            IsHiddenUntilAnswered = question.ToldBy.Contains(ViewCatalog.Find(kind)!.UrlName)
                && (question.About ?? selection.Key) == selection.Key,
        };
    }
}

using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Converts between the options of the views and the form in which a class keeps them.</summary>
internal static class SlideStageConverter
{
    public static SlideStage ToSlideStage(this StageOptions stage) => new(
        RequestRecord.From(stage.ClientNames), stage.ShowsTokens, stage.ShowsBackground, stage.ShowsReplicas,
        stage.IsSlide, stage.RequestsHiddenThrough, stage.TimelineStart,
        stage.Subject is { } subject ? ToSlideSubject(subject) : null);

    public static StageOptions ToOptions(this SlideStage stage) => new()
    {
        ClientNames = RequestRecord.ToClientNames(stage.Requests),
        ShowsTokens = stage.ShowsTokens,
        ShowsBackground = stage.ShowsBackground,
        ShowsReplicas = stage.ShowsReplicas,
        IsSlide = stage.IsSlide,
        RequestsHiddenThrough = stage.RequestsHiddenThrough,
        TimelineStart = stage.TimelineStart,
        Subject = stage.Subject is { } subject ? ToStageSubject(subject) : null,
    };

    private static SlideSubject ToSlideSubject(StageSubject subject) => new(
        [.. subject.Keys.Select(key => key.Text)], [.. subject.Nodes.Select(node => node.Value)], [.. subject.Words],
        subject.HasTokens, subject.HasContexts, subject.HasIncarnations);

    private static StageSubject ToStageSubject(SlideSubject subject) =>
        new([.. subject.Keys.Select(Key.Of)], [.. subject.Nodes.Select(node => new NodeId(node))])
        {
            Words = subject.Words.ToImmutableHashSet(StringComparer.OrdinalIgnoreCase),
            HasTokens = subject.HasTokens,
            HasContexts = subject.HasContexts,
            HasIncarnations = subject.HasIncarnations,
        };
}

// The options of a slide's picture, in the form in which a class keeps them.
namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>How a slide's picture is drawn. The field names are part of the stored format of a class.</summary>
/// <param name="Subject">What the slide's text names, or null.</param>
public sealed record SlideStage(
    ImmutableList<RequestRecord> Requests, bool ShowsTokens, bool ShowsBackground, bool ShowsReplicas, bool IsSlide,
    long RequestsHiddenThrough, long? TimelineStart, SlideSubject? Subject);

/// <summary>The keys, nodes and words in a slide's text, which its picture highlights.</summary>
public sealed record SlideSubject(
    ImmutableList<string> Keys, ImmutableList<string> Nodes, ImmutableList<string> Words, bool HasTokens,
    bool HasContexts, bool HasIncarnations);

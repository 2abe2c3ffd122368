namespace DynamoKv.Web.UI.Course.Links;

/// <summary>A version of the lecture that is included with the course.</summary>
internal sealed record BundledLecture(int Minutes, string Outline)
{
    public const string Id = "dynamo-lecture";

    public static BundledLecture Full { get; } = new(90, Id);

    public static ImmutableArray<BundledLecture> All { get; } =
        [new(50, $"{Id}:{LectureUrl.ShortVersion}"), Full];

    public string Url => new LectureUrl(Outline).Format();
}

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>A message about a file, a link or stored work.</summary>
public sealed record HomeworkNotice(string Text, bool IsError)
{
    public ImmutableArray<string> Details { get; init; } = [];

    public static HomeworkNotice Error(string text) => new(text, IsError: true);
}

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>The assignment that the manual uses as its example.</summary>
internal static class ExampleAssignment
{
    public const string FileName = "quorums-homework.yaml";

    public static string Read()
    {
        using var reader = new StreamReader(typeof(ExampleAssignment).Assembly.GetManifestResourceStream("sample-homework.yaml")!);
        return reader.ReadToEnd();
    }
}

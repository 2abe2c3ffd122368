using System.Text.RegularExpressions;
using DynamoKv.Tests.Architecture;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Documents;

/// <summary>A property-based test found in the test sources.</summary>
/// <param name="Folder">The test's folder, relative to DynamoKv.Tests.</param>
/// <param name="Name">The test name, with spaces instead of underscores.</param>
/// <param name="IterationCount">The number of generated cases per test run.</param>
internal sealed partial record PropertyTestInfo(string Folder, string Name, long IterationCount)
{
    private const long DefaultIterationCount = 100; // CsCheck's default, unless CsCheck_Iter overrides it.

    /// <summary>Returns the property tests in a source file, in source order.</summary>
    public static IEnumerable<PropertyTestInfo> FindAll(SourceFile file)
    {
        var text = string.Join('\n', file.Lines);
        var tests = TestMethodRegex().Matches(text);
        for (var index = 0; index < tests.Count; index++)
        {
            var end = index + 1 < tests.Count ? tests[index + 1].Index : text.Length;
            var body = text[tests[index].Index..end];
            if (body.Contains(".Sample(", StringComparison.Ordinal))
            {
                yield return new PropertyTestInfo(GetRelativeFolder(file), tests[index].Groups[1].Value.Replace('_', ' '), GetIterationCount(body, text));
            }
        }
    }

    private static string GetRelativeFolder(SourceFile file) => Path.GetDirectoryName(file.Path)!.Replace("DynamoKv.Tests/", string.Empty, StringComparison.Ordinal);

    private static long GetIterationCount(string body, string file)
    {
        var count = IterationsRegex().Match(body) is { Success: true } match ? match.Groups[1].Value : string.Empty;
        if (count.Split('.') is [nameof(PropertyIterations), var shared])
        {
            return (int)typeof(PropertyIterations).GetField(shared)!.GetRawConstantValue()!;
        }

        if (count.Length > 0 && !char.IsAsciiDigit(count[0]))
        {
            count = Regex.Match(file, $@"const \w+ {count} = ([\d_]+)").Groups[1].Value;
        }

        return long.TryParse(count.Replace("_", string.Empty, StringComparison.Ordinal), CultureInfo.InvariantCulture, out var runs) ? runs : DefaultIterationCount;
    }

    [GeneratedRegex(@"\[Fact\]\s+(?:\[.*\]\s+)*public (?:async )?(?:void|Task|ValueTask) (\w+)\(")]
    private static partial Regex TestMethodRegex();

    [GeneratedRegex(@"iter: ?([\w.]+)")]
    private static partial Regex IterationsRegex();
}

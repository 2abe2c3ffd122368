using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that IntelliSense shows exactly the engine types listed in the package README.</summary>
public sealed partial class SupportedApiTests
{
    private const string ReadmePath = "DynamoKv.Engine/README.md";

    [Fact]
    public void Visible_public_types_match_the_README()
    {
        var listed = File.ReadLines(Repository.GetPath(ReadmePath))
            .SkipWhile(line => line != "## Supported API").SkipWhile(line => !line.StartsWith('|'))
            .TakeWhile(line => line.StartsWith('|'))
            .SelectMany(row => TypeNameRegex().Matches(row).Select(match => match.Groups[1].Value)).ToList();
        var visible = typeof(HashRing).Assembly.GetExportedTypes().Where(type => !type.IsNested && !IsHidden(type));

        // Each README entry matches only one type, so a second visible type with the same name is reported.
        var unlisted = visible.Where(type => !listed.Remove(type.Name)).ToList();

        ProblemAssert.None([
            .. unlisted.Select(type =>
                $"{type.FullName} is public but not listed in {ReadmePath}. Make a new type internal; the web projects "
                + "can still use it. List it only if library users need it."),
            .. listed.Select(name => $"{ReadmePath} lists {name}, but no visible public type has that name."),
        ]);
    }

    private static bool IsHidden(Type type) =>
        type.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    [GeneratedRegex(@"`(\w+)`")]
    private static partial Regex TypeNameRegex();
}

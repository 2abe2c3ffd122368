using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.UI.Course.Lessons;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that an engine type is public only if the supported API or the web application needs it.</summary>
public sealed partial class SupportedApiTests
{
    private const string ReadmePath = "DynamoKv.Engine/README.md";

    private static readonly Type[] PublicTypes =
        [.. typeof(HashRing).Assembly.GetExportedTypes().Where(type => !type.IsNested)];

    private static readonly string[] ListedNames =
    [
        .. File.ReadLines(Repository.GetPath(ReadmePath))
            .SkipWhile(line => line != "## Supported API").SkipWhile(line => !line.StartsWith('|'))
            .TakeWhile(line => line.StartsWith('|'))
            .SelectMany(row => TypeNameRegex().Matches(row).Select(match => match.Groups[1].Value)),
    ];

    [Fact]
    public void The_README_lists_only_public_types() =>
        ProblemAssert.None(ListedNames.Except(PublicTypes.Select(type => type.Name)));

    [Fact]
    public void IntelliSense_shows_exactly_the_types_that_the_supported_API_reaches()
    {
        var reached = PublicSurface.FindReachableTypes(PublicTypes.Where(type => ListedNames.Contains(type.Name)));

        ProblemAssert.None(PublicTypes.Where(type => reached.Contains(type) == IsHidden(type)).Select(type =>
            IsHidden(type)
                ? $"{type.FullName} is hidden, but the supported API uses it. Remove its EditorBrowsable attribute."
                : $"{type.FullName} is public, but the API in {ReadmePath} does not use it. Make it internal. The web "
                    + "projects can still use it."));
    }

    // Razor components are always public, and the OpenAPI generator describes only the public types of other projects.
    [Fact]
    public void A_hidden_type_is_public_only_because_a_component_or_the_HTTP_API_exposes_it()
    {
        var components = new[] { typeof(LessonPane), typeof(DynamoKvServer) }
            .SelectMany(type => type.Assembly.GetExportedTypes()).Where(typeof(ComponentBase).IsAssignableFrom);
        var reached = PublicSurface.FindReachableTypes(components.Append(typeof(ReportDocument)));

        ProblemAssert.None(PublicTypes.Where(type => IsHidden(type) && !reached.Contains(type))
            .Select(type => $"No component exposes {type.FullName}. Make it internal."));
    }

    private static bool IsHidden(Type type) =>
        type.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    [GeneratedRegex(@"`(\w+)`")]
    private static partial Regex TypeNameRegex();
}

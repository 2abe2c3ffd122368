using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that type names are unique and match their file names, so types are easy to find.</summary>
public sealed partial class TypeNameTests
{
    /// <summary>Duplicate type names that are part of the released API and therefore cannot change.</summary>
    private static readonly string[] ReleasedDuplicates = ["FaultWindow", "Latency"];

    private static readonly Assembly[] ProductAssemblies = [typeof(Engine.Ring.HashRing).Assembly, typeof(IClusterSession).Assembly, typeof(Web.Hosting.DynamoKvServer).Assembly];

    [Fact]
    public void Top_level_type_names_are_unique() =>
        ProblemAssert.None(ProductAssemblies.SelectMany(assembly => assembly.GetTypes()).Where(IsTopLevelProductType).GroupBy(type => type.Name)
            .Where(name => name.Count() > 1 && !ReleasedDuplicates.Contains(name.Key))
            .Select(name => $"{name.Key}: {string.Join(", ", name.Select(type => type.FullName))}"));

    /// <summary>Files with several small, related types are exempt and are named after their topic.</summary>
    [Fact]
    public void File_with_a_single_type_is_named_after_the_type() =>
        ProblemAssert.None(Repository.Sources.Where(file => file.Extension == ".cs")
            .Select(file => (file, Types: TypeDeclarationRegex().Matches(string.Join('\n', file.Lines)).Select(match => match.Groups[1].Value).Distinct().ToArray()))
            .Where(one => one.Types is [var only] && only != Path.GetFileName(one.file.Path).Split('.')[0])
            .Select(one => $"{one.file.Path}: must be named after its only type, {one.Types[0]}."));

    [GeneratedRegex(@"^(?:(?:public|internal|sealed|static|abstract|closed|partial|readonly|unsafe|ref) )*(?:class|struct|interface|enum|record struct|record) (\w+)",
        RegexOptions.Multiline)]
    private static partial Regex TypeDeclarationRegex();

    private static bool IsTopLevelProductType(Type type) =>
        !type.IsNested && type.Namespace?.StartsWith("DynamoKv", StringComparison.Ordinal) == true && type.Name[0] != '_'
        && !type.Name.Contains('<', StringComparison.Ordinal) && !type.IsDefined(typeof(CompilerGeneratedAttribute));
}

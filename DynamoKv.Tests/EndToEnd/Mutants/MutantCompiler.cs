using System.Runtime.Loader;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace DynamoKv.Tests.Mutants;

/// <summary>Compiles the engine in memory with switchable mutants and runs randomized tests against it.</summary>
internal sealed class MutantCompiler
{
    public static readonly CSharpParseOptions ParseOptions = new(LanguageVersion.Latest, DocumentationMode.None);

    // Compile on one thread. A concurrent build starves the thread pool and stalls the sockets of tests that run in
    // parallel.
    private static readonly CSharpCompilationOptions CompilationOptions = new(
        OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release, concurrentBuild: false, nullableContextOptions: NullableContextOptions.Enable);

    private static readonly string[] ProjectFiles = ["Directory.Build.props", "DynamoKv.Engine/DynamoKv.Engine.csproj"];

    private static readonly string[] SdkImplicitUsings =
        ["System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Net.Http", "System.Threading", "System.Threading.Tasks"];

    // The engine folders that a randomized run needs: the simulation, its event log and the checkers.
    private static readonly string[] SimulationFolders = ["Core", "Analysis", "Simulator/Simulation"];

    // The readers of users' input need a source generator, and randomized runs do not use them.
    private static readonly string[] InputReaderFolders =
    [
        "DynamoKv.Engine/Analysis/Checking/Histories/Recorded", "DynamoKv.Engine/Analysis/Tables",
        "DynamoKv.Engine/Core/DataApi",
    ];

    // Simulated clients use these files to give the .NET client's rules the server's response. Listings use the period.
    private static readonly string[] DataApiFiles =
    [
        "DynamoKv.Engine/Core/DataApi/FailedResponses.cs", "DynamoKv.Engine/Core/DataApi/VersionTags.cs",
        "DynamoKv.Engine/Core/DataApi/ChangePeriod.cs",
    ];

    private readonly IReadOnlyList<Mutant> _mutants;
    private readonly Func<ulong, string, int, string?> _runSeed;

    /// <summary>Compiles the engine.</summary>
    /// <exception cref="InvalidOperationException">
    /// A mutant does not match the engine source or does not compile.
    /// </exception>
    public MutantCompiler(IReadOnlyList<Mutant> mutants)
    {
        _mutants = mutants;
        var mutantsByFile = mutants.Select((mutant, index) => (Number: index + 1, Mutant: mutant)).ToLookup(one => $"DynamoKv.Engine/{one.Mutant.File}");
        var sources = Repository.Sources.Where(source => source.Extension == ".cs" && SimulationFolders.Any(folder => source.IsIn($"DynamoKv.Engine/{folder}")))
            .Where(source => DataApiFiles.Contains(source.Path) || !InputReaderFolders.Any(source.IsIn));
        var trees = sources.Select(source => Parse(MutantWeaver.Weave(string.Join('\n', source.Lines), mutantsByFile[source.Path]), source.Path));
        _runSeed = EmitAndLoad(CSharpCompilation.Create(
            "DynamoKv.Engine", // The client shows its internal types to an assembly with this name.
            [Parse(BuildGlobalUsings(), "GlobalUsings.cs"), Parse(MutantWeaver.SwitchSource, "MutantSwitch.cs"), .. trees],
            GetMetadataReferences(),
            CompilationOptions));
    }

    /// <summary>Runs a seed with no mutant enabled. Returns null if all checks pass. Thread-safe.</summary>
    public string? RunSeed(ulong seed, string options) => RunSeed(seed, options, 0);

    /// <summary>Runs a seed with the given mutant enabled. Returns null if all checks pass.</summary>
    public string? RunSeed(ulong seed, Mutant mutant) => RunSeed(seed, mutant.SwarmOptions, 1 + Enumerable.Range(0, _mutants.Count).Single(index => _mutants[index] == mutant));

    private static Func<ulong, string, int, string?> EmitAndLoad(CSharpCompilation compilation)
    {
        using var image = new MemoryStream();
        var result = compilation.Emit(image, cancellationToken: TestContext.Current.CancellationToken);
        var errors = result.Diagnostics.Where(one => one.Severity == DiagnosticSeverity.Error).ToArray();
        if (!result.Success)
        {
            throw new InvalidOperationException($"The engine does not compile with its mutants: {string.Join("; ", errors.Take(5))}");
        }

        image.Position = 0;
        var assembly = new AssemblyLoadContext("mutants", isCollectible: true).LoadFromStream(image);
        return assembly.GetType("MutantSwitch")!.GetMethod("Run")!.CreateDelegate<Func<ulong, string, int, string?>>();
    }

    // An exception also counts as detecting the mutant.
    private string? RunSeed(ulong seed, string options, int number)
    {
        try
        {
            return _runSeed(seed, options, number);
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            return $"{thrown.GetType().Name}: {thrown.Message}";
        }
    }

    // Combines the SDK's implicit usings with the global usings in Directory.Build.props.
    private static string BuildGlobalUsings() => string.Concat(
        ProjectFiles.SelectMany(file => XDocument.Load(Repository.GetPath(file)).Descendants("Using"))
            .Select(one => one.Attribute("Include")!.Value)
            .Concat(SdkImplicitUsings).Select(name => $"global using {name};\n"));

    private static SyntaxTree Parse(string text, string path) => CSharpSyntaxTree.ParseText(text, ParseOptions, path);

    private static IEnumerable<MetadataReference> GetMetadataReferences() =>
        ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(path => !Path.GetFileName(path).StartsWith("DynamoKv.", StringComparison.Ordinal))
            .Append(typeof(DynamoKv.Client.IDynamoKvClient).Assembly.Location)
            .Select(path => MetadataReference.CreateFromFile(path));
}

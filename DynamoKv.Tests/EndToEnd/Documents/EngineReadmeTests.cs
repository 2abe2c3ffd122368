// Checks that the sample tests in the engine's README compile, pass and detect failures.
using System.Reflection;
using System.Runtime.Loader;
using DynamoKv.Tests.Client.Examples;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace DynamoKv.Tests.Documents;

public sealed class EngineReadmeTests
{
    private const string ImplicitUsings =
        "global using System; global using System.Collections.Generic; global using System.Linq; "
        + "global using System.Threading.Tasks;";

    private static string[] Samples => ManualCodeBlocks.Read("DynamoKv.Engine/README.md", "csharp");

    [Fact]
    public async Task Readme_sample_tests_pass()
    {
        Assert.Equal(2, Samples.Length); // .ci/packages expects the same number of tests.
        await CompileAndRunAsync(Samples);
    }

    [Fact]
    public async Task Readme_sample_test_fails_on_an_unexpected_verdict()
    {
        const string assertion = "kind: no_lost_acked_writes";
        var wrong = Samples[0].Replace(assertion, assertion + ", expect: fail", StringComparison.Ordinal);
        Assert.NotEqual(Samples[0], wrong);
        var error = await Assert.ThrowsAsync<TargetInvocationException>(() => CompileAndRunAsync(wrong));
        Assert.IsAssignableFrom<Xunit.Sdk.XunitException>(error.InnerException);
    }

    // Compiles the code as an external project would: with implicit usings and public types only.
    private static async Task CompileAndRunAsync(params string[] files)
    {
        var compilation = CSharpCompilation.Create(
            "SomebodyElses.Tests",
            files.Append(ImplicitUsings).Select(code => CSharpSyntaxTree.ParseText(code)),
            ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator).Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        using var image = new MemoryStream();
        var result = compilation.Emit(image, cancellationToken: TestContext.Current.CancellationToken);
        ProblemAssert.None(result.Diagnostics.Where(one => one.Severity == DiagnosticSeverity.Error).Select(one => one.ToString()));
        image.Position = 0;
        var tests = new AssemblyLoadContext("readme", isCollectible: true).LoadFromStream(image).GetExportedTypes()
            .SelectMany(type => type.GetMethods()).Where(method => method.IsDefined(typeof(FactAttribute))).ToList();
        Assert.NotEmpty(tests);
        foreach (var test in tests)
        {
            await (test.Invoke(Activator.CreateInstance(test.DeclaringType!), null) as Task ?? Task.CompletedTask);
        }
    }
}

using System.Text.RegularExpressions;
using DynamoKv.Client;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that the client stays independent of the server and of the thread pool.</summary>
public sealed class ClientDependencyTests
{
    [Fact]
    public void Client_references_only_the_base_libraries()
    {
        var references = typeof(IDynamoKvClient).Assembly.GetReferencedAssemblies().Select(name => name.Name!).ToList();

        Assert.Contains("System.Net.Http", references);
        Assert.All(references, name => Assert.Matches(@"^(System|Microsoft\.Extensions)\.", name));
    }

    [Fact]
    public void Only_the_transport_leaves_the_synchronization_context()
    {
        var files = Directory.GetFiles(Repository.GetPath("DynamoKv.Client"), "*.cs", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(Path.GetDirectoryName(path)) != "Transport").ToList();

        Assert.Contains(files, path => Path.GetFileName(path) == "DynamoKvClient.cs");
        Assert.DoesNotContain(files, path => File.ReadLines(path).Any(
            line => Regex.IsMatch(line, @"^[^/]*(\.ConfigureAwait\(false|\bTask\.Run\()")));
    }
}

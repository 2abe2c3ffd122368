namespace DynamoKv.Tests.Documents;

/// <summary>Runs the manual's short Python example.</summary>
public sealed class PythonExampleTests : IDisposable
{
    private const string Call = """
        import sys
        try:
            print(",".join(add_tag(*sys.argv[1:])))
        except RuntimeError as error:
            print(error)
        """;

    private readonly InterceptingServer _server = new();

    private TagExample Example => new(
        _server, (key, tag) => PythonProcess.RunAsync(TagExample.ReadCode("python") + Call, _server.Address, key, tag));

    [Fact]
    public Task Example_merges_siblings_and_ignores_a_tombstone() => Example.CheckSiblingsAsync();

    [Fact]
    public Task Example_keeps_a_write_that_follows_its_read() => Example.CheckConcurrentWriteAsync();

    [Fact]
    public Task Example_reads_again_after_a_504_whose_write_was_stored() => Example.CheckTimeoutAsync();

    [Fact]
    public Task Example_reports_an_invalid_request() => Example.CheckErrorAsync();

    public void Dispose() => _server.Dispose();
}

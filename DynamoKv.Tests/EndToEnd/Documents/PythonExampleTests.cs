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
        _server, (node, key, tag) => PythonProcess.RunAsync(TagExample.ReadCode("python") + Call, node, key, tag));

    [Fact]
    public Task Example_merges_siblings_and_ignores_a_tombstone() => Example.CheckSiblingsAsync();

    [Fact]
    public Task Example_keeps_a_write_that_follows_its_read() => Example.CheckConcurrentWriteAsync();

    [Fact]
    public Task Example_reads_again_after_a_504_whose_write_was_stored() => Example.CheckTimeoutAsync();

    [Fact]
    public Task Example_reports_an_invalid_request() => Example.CheckErrorAsync();

    [Fact]
    public Task Example_keeps_the_latest_expiry() => Example.CheckExpiryAsync();

    [Theory]
    [InlineData("Preference-Applied")]
    [InlineData("X-Dynamo-Context")]
    public Task Example_writes_nothing_if_a_proxy_hides_a_header(string header) =>
        Example.CheckHiddenHeaderAsync(header);

    [Fact]
    public Task Example_accepts_an_address_that_ends_in_a_slash() => Example.CheckTrailingSlashAsync();

    public void Dispose() => _server.Dispose();
}

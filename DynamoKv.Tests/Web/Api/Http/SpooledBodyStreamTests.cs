// Tests buffering a request body on disk when it arrives faster than it is read.
using System.IO.Pipelines;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Tests.Api.Http;

public sealed class SpooledBodyStreamTests : IDisposable
{
    private static readonly Task NeverCompletes = new TaskCompletionSource().Task;
    private static readonly byte[] Payload = Encoding.ASCII.GetBytes(string.Join(' ', Enumerable.Range(0, 100_000)));

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-spool");
    private readonly RecordingLoggerProvider _log = new();

    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Releases_the_spool_space_after_the_body_is_read()
    {
        using var client = new MemoryStream(Payload);
        var space = CreateSpoolSpace(Payload.Length);
        await using var body = CreateBody(client, space);

        await body.SpoolAsync(NeverCompletes, TestCancellation);

        Assert.Equal(Payload.Length, client.Position);
        Assert.False(space.TryReserve(1));
        Assert.Equal(Payload, await ReadToEndAsync(body));
        Assert.True(space.TryReserve(Payload.Length));
        Assert.Empty(_log.Entries);
    }

    [Slow]
    [Theory]
    [InlineData(0)]
    [InlineData(200_000)]
    [Limit("DynamoKv:Limits:MaxBatchSpoolMebibytes")]
    public async Task Stops_spooling_at_the_space_limit(int bytes)
    {
        using var client = new MemoryStream(Payload);
        await using var body = CreateBody(client, CreateSpoolSpace(bytes));
        var (read, buffer) = (new List<byte>(), new byte[7_001]);

        while (await body.ReadAsync(buffer, TestCancellation) is > 0 and var count)
        {
            read.AddRange(buffer.AsSpan(0, count));
            await body.SpoolAsync(NeverCompletes, TestCancellation);
            Assert.InRange(client.Position - read.Count, 0, bytes + (64 * 1024));
        }

        Assert.Equal(Payload, read);
        Assert.Contains("MaxBatchSpoolMebibytes", Assert.Single(_log.Messages), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("missing", 0, "missing")]
    [InlineData("", long.MaxValue, "the disk is nearly full")]
    public async Task No_data_is_lost_when_the_spool_file_cannot_be_written(string folder, long reserve, string expectedReason)
    {
        using var client = new MemoryStream(Payload);
        var space = new SpoolSpace(Path.Combine(_folder.FullName, folder), Payload.Length) { MinFreeDiskBytes = reserve };
        await using var body = CreateBody(client, space);

        await body.SpoolAsync(NeverCompletes, TestCancellation);

        Assert.Contains(expectedReason, Assert.Single(_log.Messages), StringComparison.Ordinal);
        Assert.Equal(Payload, await ReadToEndAsync(body));
        Assert.True(space.TryReserve(Payload.Length));
    }

    [Fact]
    public async Task Delivers_spooled_data_before_reporting_an_idle_client()
    {
        var (client, capacityAvailable, buffer) = (new Pipe(), new TaskCompletionSource(), new byte[10]);
        await using var body = CreateBody(client.Reader.AsStream(), CreateSpoolSpace(100));
        await client.Writer.WriteAsync("one"u8.ToArray(), TestCancellation);

        var spooling = body.SpoolAsync(capacityAvailable.Task, TestCancellation);
        capacityAvailable.SetResult();
        await spooling;
        await client.Writer.CompleteAsync(new IOException("broken off"));
        await body.SpoolAsync(NeverCompletes, TestCancellation);
        await body.SpoolAsync(NeverCompletes, TestCancellation);

        Assert.Contains("(broken off)", Assert.Single(_log.Messages), StringComparison.Ordinal);
        Assert.Equal(3, await body.ReadAsync(buffer, TestCancellation));
        Assert.Equal("broken off", (await Assert.ThrowsAsync<IOException>(() => ReadToEndAsync(body))).Message);
    }

    [Fact]
    public async Task Disposing_an_unread_body_deletes_the_spool_file()
    {
        using var client = new MemoryStream(Payload);
        var space = CreateSpoolSpace(Payload.Length);

        await using (var body = CreateBody(client, space))
        {
            await body.SpoolAsync(NeverCompletes, TestCancellation);
        }

        Assert.Empty(_folder.GetFiles());
        Assert.True(space.TryReserve(Payload.Length));
    }

    public void Dispose()
    {
        _log.Dispose();
        _folder.Delete(recursive: true);
    }

    private static async Task<byte[]> ReadToEndAsync(Stream body)
    {
        using var rest = new MemoryStream();
        await body.CopyToAsync(rest, TestCancellation);
        return rest.ToArray();
    }

    private SpoolSpace CreateSpoolSpace(long bytes) => new(_folder.FullName, bytes);

    private SpooledBodyStream CreateBody(Stream client, SpoolSpace space) => new(client, space, _log.CreateLogger("batch"));
}

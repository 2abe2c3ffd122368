using System.Buffers;
using System.IO.Pipelines;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// A backup or export in a file, a pipe or standard input. A piped node backup is read once, as it arrives. A piped
/// export is copied to a temporary file, because it is validated completely before it is imported. The copy of gzip
/// data stays compressed, so that a small input cannot fill the disk.
/// </summary>
internal sealed class BackupInput(string name, string path, Stream? pipe, TemporaryFileGuard? copy = null) : IDisposable
{
    private const int BufferBytes = 64 << 10;

    /// <summary>The name to use in messages.</summary>
    public string Name => name;

    /// <summary>The file to read with <see cref="BackupFileReader.Open"/>, unless this is a piped backup.</summary>
    public string Path => path;

    public BackupKind Kind => pipe is null ? BackupFileReader.DetectKind(path) : BackupKind.Node;

    /// <param name="isReadTwice">True to copy a piped node backup to a temporary file too.</param>
    public static async Task<BackupInput> OpenAsync(AdminCommandContext call, string path, bool isReadTwice = false)
    {
        var name = path == "-" ? "(standard input)" : System.IO.Path.GetFullPath(path);
        var source = path == "-" ? call.Streams.OpenInput() : File.OpenRead(name);
        if (path != "-" && source.CanSeek)
        {
            await source.DisposeAsync();
            await PackedBackup.RefuseArchiveAsync(name, name);
            return new BackupInput(name, name, null);
        }

        var reader = PipeReader.Create(source, new StreamPipeReaderOptions(bufferSize: BufferBytes));
        var start = await PeekAsync(reader, BackupFileReader.HeaderPrefix.Length);
        var isCompressed = start.AsSpan().StartsWith(GzipInput.Signature);
        start = isCompressed ? await DecompressStartAsync(await PeekAsync(reader, BufferBytes)) : start;
        return !isReadTwice
            && Encoding.UTF8.GetString(start).StartsWith(BackupFileReader.HeaderPrefix, StringComparison.Ordinal)
            ? new BackupInput(name, name, isCompressed ? new GzipInput(reader.AsStream()) : reader.AsStream())
            : await SpoolAsync(name, reader.AsStream(), call.GetOption("data") ?? call.DefaultDataFolder);
    }

    /// <summary>Returns the lines that are not blank. Enumerate them only once.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> ReadLines() =>
        LineFile.ReadUtf8(pipe ?? BackupFileReader.Open(path), name);

    public void Dispose()
    {
        pipe?.Dispose();
        copy?.Dispose();
    }

    private static async Task<byte[]> PeekAsync(PipeReader reader, int minBytes)
    {
        var buffer = (await reader.ReadAtLeastAsync(minBytes)).Buffer;
        var bytes = buffer.ToArray();
        reader.AdvanceTo(buffer.Start);
        return bytes;
    }

    private static async Task<byte[]> DecompressStartAsync(byte[] compressed)
    {
        await using var content = new GzipInput(new MemoryStream(compressed));
        var start = new byte[BackupFileReader.HeaderPrefix.Length];
        return start[..await content.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false)];
    }

    private static async Task<BackupInput> SpoolAsync(string name, Stream content, string dataFolder)
    {
        await using var source = content;
        var file = $"dynamokv-{Guid.NewGuid():N}.part";

        // The data folder is preferred, because a container's temporary folder is often small.
        var preferred = System.IO.Path.Combine(dataFolder, file);
        var fallback = System.IO.Path.Combine(System.IO.Path.GetTempPath(), file);
        var guard = new TemporaryFileGuard(preferred, fallback);
        try
        {
            var target = CreateCopy(preferred, fallback);
            await CopyAndCloseAsync(name, source, target);
            await PackedBackup.RefuseArchiveAsync(target.Name, name);
            return new BackupInput(name, target.Name, null, guard);
        }
        catch
        {
            guard.Dispose();
            throw;
        }
    }

    private static async Task CopyAndCloseAsync(string name, Stream source, FileStream target)
    {
        try
        {
            await using (target)
            {
                await source.CopyToAsync(target);
            }
        }
        catch (IOException error)
        {
            throw new IOException(
                $"Could not copy {name} to the folder '{System.IO.Path.GetDirectoryName(target.Name)}': "
                + $"{error.Message.TrimEnd('.')}. Free up space there, or read from a file instead of a pipe.",
                error);
        }
    }

    private static FileStream CreateCopy(string preferred, string fallback)
    {
        try
        {
            return PrivateFile.Open(preferred, FileMode.CreateNew);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return PrivateFile.Open(fallback, FileMode.CreateNew);
        }
    }
}

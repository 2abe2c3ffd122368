using System.IO.Pipelines;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// A backup or export in a file, a pipe or standard input. A piped node backup is read once, as it arrives. A piped
/// export is copied to a temporary file, because it is validated completely before it is imported.
/// </summary>
internal sealed class BackupInput(string name, string path, Stream? pipe, TemporaryFileGuard? copy = null) : IDisposable
{
    /// <summary>The name to use in messages.</summary>
    public string Name => name;

    /// <summary>The file with the content, unless this is a piped node backup.</summary>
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
            return new BackupInput(name, name, null);
        }

        var reader = PipeReader.Create(source, new StreamPipeReaderOptions(bufferSize: 64 << 10));
        var start = (await reader.ReadAtLeastAsync(BackupFileReader.HeaderPrefix.Length)).Buffer;
        var isNodeBackup = Encoding.UTF8.GetString(start).StartsWith(BackupFileReader.HeaderPrefix, StringComparison.Ordinal);
        reader.AdvanceTo(start.Start);
        return isNodeBackup && !isReadTwice
            ? new BackupInput(name, name, reader.AsStream())
            : await SpoolAsync(name, reader.AsStream(), call.GetOption("data") ?? call.DefaultDataFolder);
    }

    /// <summary>Returns the lines that are not blank. Enumerate them only once.</summary>
    public IEnumerable<string> ReadLines() => LineFile.Read(pipe ?? File.OpenRead(path), name);

    public void Dispose()
    {
        pipe?.Dispose();
        copy?.Dispose();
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

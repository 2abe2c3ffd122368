using System.IO.Pipelines;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// A backup or export in a file, a pipe or standard input. A piped node backup is read once, as it arrives. A piped
/// export is copied to a temporary file, because it is validated completely before it is imported.
/// </summary>
internal sealed class BackupInput(string name, string path, Stream? pipe) : IDisposable
{
    /// <summary>The name to use in messages.</summary>
    public string Name => name;

    /// <summary>The file with the content, unless this is a piped node backup.</summary>
    public string Path => path;

    public BackupKind Kind => pipe is null ? BackupFileReader.DetectKind(path) : BackupKind.Node;

    public static async Task<BackupInput> OpenAsync(AdminCommandContext call, string path)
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
        return isNodeBackup ? new BackupInput(name, name, reader.AsStream()) : await SpoolAsync(name, reader.AsStream());
    }

    /// <summary>Returns the lines that are not blank. Enumerate them only once.</summary>
    public IEnumerable<string> ReadLines() => BackupFileReader.ReadNonBlankLines(pipe ?? File.OpenRead(path));

    public void Dispose()
    {
        pipe?.Dispose();
        if (path != name)
        {
            File.Delete(path);
        }
    }

    private static async Task<BackupInput> SpoolAsync(string name, Stream content)
    {
        await using var source = content;
        var copy = System.IO.Path.GetTempFileName(); // Only the owner can read this file.
        try
        {
            await using var target = File.OpenWrite(copy);
            await source.CopyToAsync(target);
        }
        catch (IOException)
        {
            File.Delete(copy);
            throw;
        }

        return new BackupInput(name, copy, null);
    }
}

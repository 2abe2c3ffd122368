namespace DynamoKv.Engine.Storage.Files;

/// <summary>
/// Replaces a file atomically: writes a temporary file, fsyncs it, renames it and fsyncs the directory. Readers see
/// either the old or the new content, even after a power failure.
/// </summary>
internal static class AtomicFile
{
    public const string UnfinishedSuffix = ".half";

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Replaces a file with UTF-8 text, without a byte order mark.</summary>
    /// <exception cref="IOException">The write or an fsync failed. The file is never partly written.</exception>
    public static void Write(string path, string text) => Write(path, stream => stream.Write(Utf8.GetBytes(text)));

    /// <summary>Replaces a file with the content that the callback writes to a stream.</summary>
    /// <exception cref="IOException">The write or an fsync failed. The file is never partly written.</exception>
    public static void Write(string path, Action<Stream> write) => Write(path, isPrivate: false, write);

    /// <summary>
    /// Replaces a file. <paramref name="beforeRename"/> receives the path of the flushed, closed temporary file, and can
    /// reject it by throwing.
    /// </summary>
    internal static void Write(
        string path, bool isPrivate, Action<Stream> write, Action<string>? beforeRename = null,
        string temporarySuffix = UnfinishedSuffix)
    {
        ArgumentNullException.ThrowIfNull(write);
        if (OperatingSystem.IsWindows() && WindowsFileNames.IsReserved(Path.GetFileName(path)))
        {
            throw new IOException($"Cannot write '{path}' because Windows reserves that name. Choose another name.");
        }

        var temporaryPath = path + temporarySuffix;
        try
        {
            using (var stream = isPrivate
                ? PrivateFile.Open(temporaryPath, FileMode.Create)
                : new FileStream(temporaryPath, FileMode.Create, FileAccess.Write, FileShare.None))
            {
                write(stream);
                stream.Flush();
                FileSync.Flush(stream.SafeFileHandle, path);
            }

            beforeRename?.Invoke(temporaryPath);
            Rename(temporaryPath, path);
        }
        catch
        {
            File.Delete(temporaryPath);
            throw;
        }
    }

    /// <summary>
    /// Replaces the target with a flushed, closed file from the same directory, then fsyncs the directory.
    /// </summary>
    public static void Rename(string complete, string path)
    {
        try
        {
            File.Move(complete, path, overwrite: true);
        }
        catch (UnauthorizedAccessException error) when (OperatingSystem.IsWindows() && File.Exists(path))
        {
            throw new IOException(
                $"Cannot replace '{path}' because it is read-only or open in another program. Close it and try again.",
                error);
        }

        DirectorySync.Flush(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }
}

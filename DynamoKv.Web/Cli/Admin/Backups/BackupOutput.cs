using System.Net;
using System.Text.Json;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Win32.SafeHandles;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Saves a backup or export to a file, which appears only once it is verified, or to a pipe.</summary>
internal sealed class BackupOutput(string path, Stream? pipe = null) : IDisposable
{
    private const int BufferSize = 128 * 1024;
    private const string StandardOutputName = "standard output";

    public string Name => path;

    public bool IsStandardOutput => path == StandardOutputName;

    /// <summary>A sentence for error messages that describes the output after a failure.</summary>
    public string FailureConsequence => pipe is null ? "Nothing was written." : "The output is incomplete.";

    private bool IsPipe => pipe is not null;

    /// <summary>Opens a file, a pipe or standard output. A symbolic link stands for its target.</summary>
    /// <exception cref="SettingException">The target is a folder or some other file, or is not writable.</exception>
    public static BackupOutput Open(AdminCommandContext call, string target)
    {
        if (target is "-" or "/dev/stdout")
        {
            return new BackupOutput(StandardOutputName, OpenStandardOutput(call));
        }

        var file = Path.GetFullPath(target);
        if (Directory.Exists(file))
        {
            throw new SettingException(
                $"{file} is a folder. Specify a file, or use --all to back up every member into the folder.");
        }

        try
        {
            return OpenIfPipe(file) is { } stream
                ? new BackupOutput(file, stream)
                : OpenFile(new FileInfo(file).LinkTarget is null ? file : RealPath.Resolve(file));
        }
        catch (Exception error) when (BackupWriteErrors.IsWriteFailure(error))
        {
            throw BackupWriteErrors.Explain(file, error);
        }
    }

    /// <summary>Opens a member's file in a backup folder. The manifest's checksum needs a regular file.</summary>
    public static BackupOutput OpenMemberFile(AdminCommandContext call, string file)
    {
        var output = new FileInfo(file).LinkTarget is null ? new BackupOutput(file) : Open(call, file);
        if (!output.IsPipe)
        {
            return output;
        }

        output.Dispose();
        throw new IOException($"The link {file} does not name a regular file. Remove it, or use a different folder.");
    }

    /// <summary>Downloads and verifies a response, and returns the number of rows.</summary>
    /// <param name="filter">Selects the lines to save. Default: all lines.</param>
    public async Task<long> SaveAsync(
        AdminCommandContext call, AdminClient client, HttpResponseMessage response,
        Func<IEnumerable<string>, long> verifyAndCountRows,
        Func<IEnumerable<string>, IEnumerable<string>>? filter = null)
    {
        await using var source = await response.Content.ReadAsStreamAsync();
        var lines = filter is null ? ReadLines(source) : filter(ReadLines(source));
        try
        {
            return await Task.Run(() => pipe is null
                ? SaveFile(lines, verifyAndCountRows, call.ErrorOutput)
                : verifyAndCountRows(CopyLines(lines, pipe)));
        }
        catch (Exception error) when (error is HttpRequestException or HttpIOException)
        {
            throw new ServerUnreachableException(
                $"The connection to {client.Url} was lost during the download. {FailureConsequence} {error.Message}");
        }
        catch (Exception error) when (BackupWriteErrors.IsWriteFailure(error))
        {
            throw BackupWriteErrors.Explain(path, error);
        }
    }

    /// <summary>Ends a pipe with an error line, so that a restore at the other end rejects the input.</summary>
    public async Task WriteErrorLineAsync(string message)
    {
        try
        {
            var line = JsonSerializer.Serialize(new ExportErrorLine(message), ApiJson.Default.ExportErrorLine);
            await (pipe ?? Stream.Null).WriteAsync(Encoding.UTF8.GetBytes(line + "\n"));
        }
        catch (Exception error) when (BackupWriteErrors.IsWriteFailure(error))
        {
            // The reader has already closed the pipe, or the output is full.
        }
    }

    public void Dispose() => pipe?.Dispose();

    private static BackupOutput OpenFile(string file)
    {
        WritableFolder.EnsureWritable(Path.GetDirectoryName(file) ?? file, "--out");
        return !File.Exists(file) ? new BackupOutput(file)
            : BackupFileReader.IsCompressed(file) ? throw new SettingException(
                $"The file {file} already exists and is compressed, but the command writes uncompressed data. "
                + "Specify a different file, or pipe '--out -' into gzip.")
            : BackupFileReader.DetectKind(file) == BackupKind.Other ? throw new SettingException(
                $"The file {file} already exists and is not a backup. Specify a different file.")
            : new BackupOutput(file);
    }

    private long SaveFile(
        IEnumerable<string> lines, Func<IEnumerable<string>, long> verifyAndCountRows, TextWriter warnings)
    {
        var suffix = $".{Guid.NewGuid().ToString("N")[..8]}.part"; // Containers can share a folder and a process ID.
        using var guard = new TemporaryFileGuard(path + suffix);
        var rows = 0L;
        AtomicFile.Write(path, isPrivate: true, file => _ = CopyLines(lines, file).LongCount(), Accept, suffix);
        return rows;

        void Accept(string temporary)
        {
            using var written = BackupFileReader.Open(temporary);
            rows = verifyAndCountRows(LineFile.Read(written, path));
            if (File.Exists(path) && BackupFileReader.FindOverwriteProblem(path, temporary) is { } reason)
            {
                AtomicFile.Rename(path, $"{path}.previous");
                warnings.WriteLine($"The existing file was kept as {path}.previous because it {reason}.");
            }
        }
    }

    private IEnumerable<string> ReadLines(Stream source)
    {
        foreach (var line in LineFile.Read(source, path))
        {
            if (ExportErrorLine.ParseOrNull(line) is { } end)
            {
                throw new RequestRejectedException($"{end.Error} {FailureConsequence}")
                {
                    Status = HttpStatusCode.ServiceUnavailable,
                };
            }

            yield return line;
        }
    }

    private static IEnumerable<string> CopyLines(IEnumerable<string> lines, Stream target)
    {
        using var writer = new StreamWriter(target, bufferSize: BufferSize, leaveOpen: true) { NewLine = "\n" };
        foreach (var line in lines)
        {
            writer.WriteLine(line);
            yield return line;
        }
    }

    // The console's stream ignores a closed pipe, so the command would report a backup that was never read.
    private static Stream OpenStandardOutput(AdminCommandContext call) =>
        OperatingSystem.IsWindows() || call.Streams != StandardStreams.OfProcess ? call.Streams.OpenOutput()
        : new FileStream(new SafeFileHandle(1, ownsHandle: false), FileAccess.Write, bufferSize: 0) is { CanSeek: false } output
            ? output
            : call.Streams.OpenOutput();

    private static FileStream? OpenIfPipe(string file)
    {
        if (new FileInfo(file) is not ({ Exists: true, Length: 0 } or { Exists: true, LinkTarget: not null }))
        {
            return null;
        }

        FileStream stream;
        try
        {
            stream = new FileStream(file, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null; // The link's target does not exist yet.
        }

        if (!stream.CanSeek || Path.GetDirectoryName(file) == "/dev"
            || Path.GetDirectoryName(RealPath.Resolve(file)) == "/dev")
        {
            return stream;
        }

        stream.Dispose();
        return null;
    }
}

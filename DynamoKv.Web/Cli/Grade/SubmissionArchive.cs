using System.IO.Compression;
using System.IO.Hashing;
using DynamoKv.Engine.Grading;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>Reads the ZIP archive that a course platform exports. Its names are never used as paths on disk.</summary>
internal static class SubmissionArchive
{
    /// <summary>The limit for the archive, and also for the total size of the entries that are read.</summary>
    public const int MaxBytes = 256 << 20;

    /// <exception cref="GradingException">The file is not an archive, or exceeds a limit.</exception>
    public static SubmissionFolder Read(string path)
    {
        var length = new FileInfo(RealPath.Resolve(path)).Length;
        try
        {
            // A named pipe has no length, and opening it could block forever.
            using var archive = length > MaxBytes ? throw CreateLimitError()
                : length > 0 ? ZipFile.OpenRead(path)
                : throw new InvalidDataException();
            if (archive.Entries.Count > SubmissionFolder.MaxEntries
                || archive.Entries.Where(IsSmall).Sum(entry => entry.Length) > MaxBytes)
            {
                throw CreateLimitError();
            }

            var entries = archive.Entries.Where(entry => !GetName(entry).EndsWith('/')).OrderBy(GetName, StringComparer.Ordinal)
                .ToLookup(entry => GetName(entry).Split('/').Any(SubmissionFolder.IsMetadata));
            return new([.. entries[false].Select(entry => Extract(path, entry))], [.. entries[true].Select(GetName)]);
        }
        catch (InvalidDataException)
        {
            throw new GradingException("This is a file, but not a complete ZIP archive. Specify a folder, or download the archive again.");
        }
    }

    private static string GetName(ZipArchiveEntry entry) => entry.FullName.Replace('\\', '/');

    private static bool IsSmall(ZipArchiveEntry entry) => entry.Length is >= 0 and <= SubmissionFile.MaxBytes;

    private static GradingException CreateLimitError() => new(
        $"The archive exceeds {MaxBytes >> 20} MiB or {SubmissionFolder.MaxEntries:N0} entries. Grade its parts separately.");

    private static SubmissionFile Extract(string path, ZipArchiveEntry entry)
    {
        var file = new SubmissionFile(GetName(entry), path);
        if (!IsSmall(entry))
        {
            return file with { Problem = $"The file has {entry.Length:N0} bytes. The limit is {SubmissionFile.MaxBytes:N0}." };
        }

        // The student did not cause a damaged download, so it must not become a grade of zero.
        var damaged = new GradingException($"The entry '{TerminalText.Escape(file.Name)}' is damaged or encrypted. Download the archive again, or extract it.");
        try
        {
            var content = new byte[entry.Length];
            using var stream = entry.Open();
            stream.ReadExactly(content);
            return Crc32.HashToUInt32(content) == entry.Crc32 ? file with { Content = content } : throw damaged;
        }
        catch (Exception error) when (error is InvalidDataException or EndOfStreamException)
        {
            throw damaged;
        }
    }
}

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Recognizes a backup that must be unpacked before it can be read.</summary>
internal static class PackedBackup
{
    private const int TarSignatureOffset = 257;

    private static readonly string[] Extensions = [".gz", ".zip", ".bz2", ".xz", ".zst"];

    /// <exception cref="RestoreRefusedException">The file is an archive, or is compressed other than by gzip.</exception>
    public static async Task RefuseArchiveAsync(string path, string name)
    {
        await using var content = BackupFileReader.Open(path);
        var start = new byte[TarSignatureOffset + "ustar"u8.Length];
        await content.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false);
        var format = start switch
        {
            [(byte)'P', (byte)'K', 3, 4, ..] => "zip",
            [(byte)'B', (byte)'Z', (byte)'h', ..] => "bzip2",
            [0xFD, (byte)'7', (byte)'z', ..] => "xz",
            [0x28, 0xB5, 0x2F, 0xFD, ..] => "zstd",
            _ when start.AsSpan(TarSignatureOffset).StartsWith("ustar"u8) && start[0] != '{' => "tar",
            _ => null,
        };
        if (format is not null)
        {
            throw new RestoreRefusedException(
                $"{name} is a {format} archive. Unpack it, and specify the folder or file that it contains.");
        }
    }

    /// <exception cref="RequestRejectedException">A file of a backup folder exists only in a compressed form.</exception>
    public static void RefuseCompressedFiles(string folder, IEnumerable<string> paths)
    {
        var packed = paths.Where(path => !File.Exists(path))
            .SelectMany(path => Extensions.Select(extension => path + extension)).FirstOrDefault(File.Exists);
        if (packed is not null)
        {
            throw new RequestRejectedException(
                $"The backup in {folder} has compressed files, such as {Path.GetFileName(packed)}. Unpack them, and "
                + "repeat the command.");
        }
    }
}

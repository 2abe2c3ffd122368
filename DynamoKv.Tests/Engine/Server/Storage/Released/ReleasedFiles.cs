using System.IO.Compression;

namespace DynamoKv.Tests.Storage.Released;

/// <summary>
/// Data written by released versions. Each file is named after the commit that wrote it, and docs/contributing/testing.md describes
/// its contents.
/// </summary>
internal static class ReleasedFiles
{
    private static readonly string Folder = Repository.GetPath("DynamoKv.Tests/Engine/Server/Storage/Released");

    /// <summary>Returns the commits that have a file of the given kind, such as "replica.db".</summary>
    public static TheoryData<string> GetCommitsWithFile(string kind) =>
        [.. Directory.GetFiles(Folder, $"*.{kind}.gz").Select(file => Path.GetFileName(file).Split('.')[0])];

    public static FileStream OpenPacked(string commit, string kind) =>
        File.OpenRead(Path.Combine(Folder, $"{commit}.{kind}.gz"));

    /// <summary>
    /// Decompresses a test file into the folder and returns its path. The file kind becomes the file name.
    /// </summary>
    public static string Unpack(string commit, string kind, string folder)
    {
        var path = Path.Combine(Directory.CreateDirectory(folder).FullName, kind);
        using var source = OpenPacked(commit, kind);
        using var packed = new GZipStream(source, CompressionMode.Decompress);
        using var target = File.Create(path);
        packed.CopyTo(target);
        return path;
    }
}

using System.Security.Cryptography;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>A file whose only purpose is to occupy disk space that can be released later.</summary>
internal sealed class BallastFile(string path)
{
    private const int BlockBytes = 256 << 10;

    /// <summary>The current size, or 0 if the file does not exist.</summary>
    public long Bytes => DiskSpace.GetFileBytes(path);

    /// <summary>Returns false, and leaves no file, if the disk refuses the write.</summary>
    public bool TryCreate(long bytes)
    {
        // A file system stores a sparse or compressible file in less space than its length.
        var block = RandomNumberGenerator.GetBytes(BlockBytes);
        try
        {
            using var file = PrivateFile.Open(path, FileMode.Create);
            for (var left = bytes; left > 0; left -= BlockBytes)
            {
                file.Write(block, 0, (int)Math.Min(left, BlockBytes));
            }

            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            Release();
            return false;
        }
    }

    public void Release()
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The store reports a missing or read-only folder itself.
        }
    }
}

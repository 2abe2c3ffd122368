// Tests atomic file replacement and the classification of disk errors.
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Tests.Storage.Files;

public sealed class AtomicFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string TargetPath => Path.Combine(_folder.Path, "Käse.yaml");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Write_replaces_the_whole_file_and_leaves_no_temporary_file()
    {
        AtomicFile.Write(TargetPath, "the old one, which is longer");
        AtomicFile.Write(TargetPath, "naïve");

        Assert.Equal("naïve"u8.ToArray(), File.ReadAllBytes(TargetPath));
        Assert.Equal([TargetPath], Directory.GetFiles(_folder.Path));
    }

    [Fact]
    public void Readers_see_the_old_file_until_the_write_completes()
    {
        AtomicFile.Write(TargetPath, "old");
        AtomicFile.Write(TargetPath, stream =>
        {
            stream.Write("new"u8);
            stream.Flush();
            Assert.Equal("old", File.ReadAllText(TargetPath));
        });

        Assert.Equal("new", File.ReadAllText(TargetPath));
    }

    [Fact]
    public void Failed_write_keeps_the_old_file_and_leaves_no_temporary_file()
    {
        AtomicFile.Write(TargetPath, "old");
        Assert.Throws<IOException>(() => AtomicFile.Write(TargetPath, stream =>
        {
            stream.Write("half of the n"u8);
            throw new IOException("The disk is gone.");
        }));

        Assert.Equal("old", File.ReadAllText(TargetPath));
        Assert.Equal([TargetPath], Directory.GetFiles(_folder.Path));
    }

    [Fact]
    public void Flushing_a_missing_directory_does_not_throw() =>
        DirectorySync.Flush(Path.Combine(_folder.Path, "missing"));

    [Theory]
    [InlineData(28, true, false)]
    [InlineData(unchecked((int)0x80070070), true, false)]
    [InlineData(unchecked((int)0x8007050F), true, false)] // A quota is exceeded.
    [InlineData(30, false, true)]
    [InlineData(unchecked((int)0x80070013), false, true)]
    [InlineData(unchecked((int)0x80070020), false, false)] // The file is in use by another process.
    public void Distinguishes_disk_full_and_read_only_errors_from_other_io_errors(int number, bool isFull, bool isReadOnly)
    {
        var error = new IOException("The system's sentence", number);
        Assert.Equal((isFull, isReadOnly), (DiskErrors.IsFull(error), DiskErrors.IsReadOnly(error)));
    }

    [Fact]
    public void Error_from_writing_to_a_full_device_is_classified_as_disk_full()
    {
        const string FullDevicePath = "/dev/full";
        Requires.Device(FullDevicePath);
        var error = Assert.ThrowsAny<IOException>(() =>
        {
            using var file = new FileStream(FullDevicePath, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
            file.Write("a"u8);
        });
        Assert.True(DiskErrors.IsFull(error), error.Message);
    }
}

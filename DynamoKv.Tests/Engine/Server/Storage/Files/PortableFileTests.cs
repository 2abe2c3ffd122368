using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Tests.Storage.Files;

/// <summary>Tests the handling of file system features that differ between operating systems.</summary>
public sealed class PortableFileTests
{
    [Fact]
    public void Free_space_is_reported_for_a_local_folder() =>
        Assert.True(DiskSpace.GetAvailableBytes(Path.GetTempPath()) > 0);

    // The two measurements agree on an ordinary local volume, so a field at the wrong offset fails this test.
    [Fact]
    public void Size_of_a_local_volume_matches_the_size_of_its_drive()
    {
        var drive = new DriveInfo(Path.GetTempPath());

        var space = Assert.NotNull(DiskSpace.Measure(Path.GetTempPath()));

        Assert.InRange((double)space.TotalBytes / drive.TotalSize, 0.99, 1.01);
        Assert.InRange(space.AvailableBytes - drive.AvailableFreeSpace, -(1L << 30), 1L << 30);
    }

    // This path causes an ArgumentException on every system.
    [Fact]
    public void Free_space_is_unknown_for_a_path_that_is_not_on_a_drive() =>
        Assert.Null(DiskSpace.GetAvailableBytes("no\0drive"));

    [Theory]
    [InlineData("nul", true)]
    [InlineData("Con.yaml", true)]
    [InlineData("aux.setup.yaml", true)]
    [InlineData("com1.yaml", true)]
    [InlineData("lpt9", true)]
    [InlineData("com10.yaml", false)]
    [InlineData("conflict.yaml", false)]
    [InlineData("my.con", false)]
    public void Detects_names_that_Windows_reserves(string name, bool isReserved) =>
        Assert.Equal(isReserved, WindowsFileNames.IsReserved(name));
}

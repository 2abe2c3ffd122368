using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Tests.Storage.Files;

/// <summary>Tests the handling of file system features that differ between operating systems.</summary>
public sealed class PortableFileTests
{
    [Fact]
    public void Free_space_is_reported_for_a_local_folder() =>
        Assert.True(DiskSpace.GetAvailableBytes(Path.GetTempPath()) > 0);

    // This path causes an ArgumentException on every system, as a network share does on Windows.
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

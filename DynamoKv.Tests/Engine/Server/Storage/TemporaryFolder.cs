namespace DynamoKv.Tests.Storage;

/// <summary>A new, empty folder that is deleted with its contents on disposal.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("dynamokv-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}

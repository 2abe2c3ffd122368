using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Stores scenarios as files that refer to a copy of their JSON Schema. Not thread-safe.</summary>
internal sealed class ScenarioFileStore(string root) : ITextStore
{
    private readonly FileTextStore _files = new(root);

    /// <inheritdoc/>
    public IEnumerable<string> GetNames() => _files.GetNames();

    /// <inheritdoc/>
    public byte[]? Read(string name) => _files.Read(name) is { } bytes ? SchemaComment.Remove(bytes) : null;

    /// <inheritdoc/>
    public void Write(string name, string text)
    {
        var content = text.TrimStart('\uFEFF');
        if (SchemaComment.IsJson(content))
        {
            _files.Write(name, text); // JSON has no comments.
            return;
        }

        UpdateSchema();
        _files.Write(name, $"{SchemaComment.SavedLine}\n{content}");
    }

    /// <inheritdoc/>
    public void Delete(string name) => _files.Delete(name);

    private void UpdateSchema()
    {
        var path = Path.Combine(root, SchemaComment.SavedSchemaPath);
        var schema = ScenarioSchema.ToJson();
        if (!File.Exists(path) || File.ReadAllText(path) != schema)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            AtomicFile.Write(path, schema);
        }
    }
}

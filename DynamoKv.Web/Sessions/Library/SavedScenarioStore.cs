using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Stores the scenarios that users have saved. Thread-safe.</summary>
public sealed class SavedScenarioStore
{
    public const int MaxCount = 500;

    /// <summary>The maximum length of a scenario's text, in characters.</summary>
    public const int MaxTextLength = FileTextStore.MaxLength;

    public const int MaxNameLength = FileTextStore.MaxNameLength;

    private readonly ITextStore _store;
    private readonly Lock _gate = new();

    /// <summary>Stores each scenario as a file in the given folder, which is created on the first save.</summary>
    public SavedScenarioStore(string root)
        : this(new ScenarioFileStore(root))
    {
    }

    internal SavedScenarioStore(ITextStore store) => _store = store;

    /// <summary>Returns all saved scenarios, sorted by name. Unrelated files are skipped.</summary>
    /// <exception cref="IOException">The store cannot be read.</exception>
    public IReadOnlyList<ScenarioEntry> GetAll()
    {
        lock (_gate)
        {
            return [.. _store.GetNames().Order(StringComparer.Ordinal).Select(LoadEntry).OfType<ScenarioEntry>()];
        }
    }

    public ScenarioEntry? Find(string name)
    {
        lock (_gate)
        {
            return LoadEntry(name);
        }
    }

    /// <summary>Saves a scenario under the name that its text declares.</summary>
    /// <exception cref="SaveRejectedException">
    /// The scenario is invalid or too long, its name is taken, or the limit is reached.
    /// </exception>
    public ScenarioEntry Save(string text, bool overwrite)
    {
        FileTextStore.ValidateLength(text);
        var parseResult = ScenarioReader.Read(text);
        if (parseResult.File is not { } file)
        {
            throw new SaveRejectedException($"The scenario is invalid: {parseResult.Problems[0]}");
        }

        lock (_gate)
        {
            if (LoadEntry(file.Name) is not null && !overwrite)
            {
                throw new SaveRejectedException($"A scenario named '{file.Name}' already exists. Use a different name, or replace the existing scenario.");
            }

            if (LoadEntry(file.Name) is null && _store.GetNames().Count() >= MaxCount)
            {
                throw new SaveRejectedException($"The limit of {MaxCount} saved scenarios has been reached. Delete a scenario first.");
            }

            _store.Write(file.Name, text);
        }

        return CreateEntry(file.Name, text, parseResult);
    }

    /// <summary>Deletes a saved scenario. Does nothing if the scenario does not exist.</summary>
    public void Delete(string name)
    {
        lock (_gate)
        {
            _store.Delete(name);
        }
    }

    private ScenarioEntry? LoadEntry(string name) => _store.Read(name) is { } bytes ? CreateEntry(name, TextDecoding.Preview(bytes), ScenarioReader.Read(bytes)) : null;

    private static ScenarioEntry CreateEntry(string name, string text, ScenarioReading parseResult) =>
        new(ScenarioEntry.UserSavedPrefix + name, ScenarioOrigin.UserSaved, "", text, parseResult);
}

using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>The server's built-in and user-saved scenarios. Thread-safe.</summary>
public sealed record ScenarioLibrary(BuiltInScenarios BuiltIn, SavedScenarioStore Saved)
{
    /// <summary>Creates a server's library. A null data folder selects the default location.</summary>
    public static ScenarioLibrary Create(string? dataFolder) => new(
        BuiltInScenarios.Default, new SavedScenarioStore(Path.Combine(dataFolder ?? ServerFolder.GetDefaultRoot(), "scenarios")));

    /// <summary>Returns all scenarios, with user-saved scenarios first.</summary>
    /// <exception cref="IOException">The saved scenarios cannot be read.</exception>
    public IReadOnlyList<ScenarioEntry> GetAll() => [.. Saved.GetAll(), .. BuiltIn.All];

    public ScenarioEntry? Find(string id)
    {
        return id.StartsWith(ScenarioEntry.UserSavedPrefix, StringComparison.Ordinal)
            ? Saved.Find(id[ScenarioEntry.UserSavedPrefix.Length..])
            : BuiltIn.Find(id);
    }
}

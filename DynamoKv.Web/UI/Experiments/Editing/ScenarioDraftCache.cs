namespace DynamoKv.Web.UI.Experiments.Editing;

/// <summary>
/// Keeps a user's scenario drafts while the user runs a scenario or visits other pages. There is one instance per
/// Blazor circuit. Not thread-safe.
/// </summary>
public sealed class ScenarioDraftCache
{
    /// <summary>The maximum number of drafts. The least recently opened draft is evicted first.</summary>
    public const int MaxCount = 20;

    private readonly List<(string Id, ScenarioDraft Draft)> _drafts = [];

    public ScenarioDraft? Find(string id) => _drafts.FirstOrDefault(one => one.Id == id).Draft;

    public ScenarioDraft GetOrCreate(string id, Func<string> text)
    {
        var found = Find(id) ?? new ScenarioDraft(text());
        Remove(id);
        _drafts.Add((id, found));
        _drafts.RemoveRange(0, Math.Max(0, _drafts.Count - MaxCount));
        return found;
    }

    public void Remove(string id) => _drafts.RemoveAll(one => one.Id == id);
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Scenarios;

namespace DynamoKv.Tests.UI.Experiments.Scenarios;

/// <summary>Tests how scenarios are grouped by theme in the library.</summary>
public sealed class ScenarioThemeTests
{
    [Fact]
    public void Themes_are_ordered_as_known_then_unknown_then_none()
    {
        var themes =
            ScenarioTheme.GroupByTheme([CreateEntry("a", ""), CreateEntry("b", "zebras"), CreateEntry("c", "disks"),
                CreateEntry("d", "famous"), CreateEntry("e", "disks"),
                CreateEntry("f", "disks", ScenarioOrigin.UserSaved)]);

        Assert.Equal([LibraryText.Saved, LibraryText.Disks, LibraryText.Famous, "zebras", LibraryText.Other], themes.Select(theme => theme.Title));
        Assert.Equal(["c", "e"], themes[1].Entries.Select(entry => entry.Id));
    }

    private static ScenarioEntry CreateEntry(string id, string theme, ScenarioOrigin origin = ScenarioOrigin.BuiltIn)
    {
        var text = $"dynamokv: 1\nname: {id}\n{(theme.Length > 0 ? $"theme: {theme}\n" : "")}";
        return new ScenarioEntry(origin == ScenarioOrigin.UserSaved ? ScenarioEntry.UserSavedPrefix + id : id, origin, "", text, ScenarioReader.Read(text));
    }
}

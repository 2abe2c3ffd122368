// A scenario of the library.
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Where a scenario of the library comes from.</summary>
public enum ScenarioOrigin
{
    /// <summary>It came with the server.</summary>
    BuiltIn,

    /// <summary>Somebody saved it on this server.</summary>
    Mine,
}

/// <summary>A scenario of the library.</summary>
/// <param name="Id">Names it in addresses: its name; one that was saved here begins with "my.".</param>
/// <param name="Origin">Where it comes from.</param>
/// <param name="Folder">The folder of the library that it stands in; empty: none.</param>
/// <param name="Text">The file.</param>
/// <param name="Reading">What came of reading it.</param>
public sealed record ScenarioEntry(string Id, ScenarioOrigin Origin, string Folder, string Text, ScenarioReading Reading)
{
    /// <summary>What the id of a saved one begins with. A dot is in no name, so no built-in one begins so.</summary>
    public const string MinePrefix = "my.";

    /// <summary>What it is called.</summary>
    public string Name => Origin == ScenarioOrigin.Mine ? Id[MinePrefix.Length..] : Id;

    /// <summary>The heading of its card. A built-in scenario without a title gets one from its name: "A slow node".</summary>
    public string Title => (Origin, Reading.File?.Title, Name) switch
    {
        (ScenarioOrigin.BuiltIn, { Length: > 0 } title, _) => title,
        (ScenarioOrigin.BuiltIn, _, [var first, .. var rest]) => $"{char.ToUpperInvariant(first)}{rest.Replace('-', ' ')}",
        (_, { Length: > 0 } title, _) => $"{title} ({Name})", // The name tells copies of one scenario apart.
        _ => Name,
    };

    /// <summary>
    /// What it is about: the word in its file, or else the folder that it stands in; empty: neither says it.
    /// </summary>
    public string Theme => Reading.File?.Theme is { Length: > 0 } theme ? theme : Folder.Split('/')[^1];

    /// <summary>
    /// Whether it is made to be measured over its settings and seeds, not to be watched: it stands in the folder
    /// "experiments".
    /// </summary>
    public bool IsExperiment => Folder == "experiments";

    /// <summary>Whether all words that somebody looks for stand in its name, its summary, its theme or its folder.</summary>
    public bool Has(string wanted)
    {
        var said = $"{Name} {Title} {Folder} {Theme} {Reading.File?.Summary}";
        return wanted.Split(' ', StringSplitOptions.RemoveEmptyEntries).All(word => said.Contains(word, StringComparison.OrdinalIgnoreCase));
    }
}

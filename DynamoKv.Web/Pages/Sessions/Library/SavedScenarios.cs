using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>The scenarios that people saved here. Thread-safe.</summary>
public sealed class SavedScenarios
{
    /// <summary>The most scenarios that are kept.</summary>
    public const int MaxCount = 500;

    /// <summary>The longest text, in characters.</summary>
    public const int MaxTextLength = SavedTexts.MaxLength;

    /// <summary>The longest name.</summary>
    public const int MaxNameLength = SavedTexts.MaxNameLength;

    private readonly ITextStore _texts;
    private readonly Lock _gate = new();

    /// <summary>Those of a server: one file each in a folder.</summary>
    /// <param name="root">The folder; made when something is saved.</param>
    public SavedScenarios(string root)
        : this(new SavedTexts(root))
    {
    }

    internal SavedScenarios(ITextStore texts) => _texts = texts;

    /// <summary>Whether a name may name a scenario.</summary>
    public static bool IsName(string name) => SavedTexts.IsName(name);

    /// <summary>All of them, in the order of their names; files that are none are passed over.</summary>
    /// <exception cref="IOException">When the folder can't be read.</exception>
    public IReadOnlyList<ScenarioEntry> All()
    {
        lock (_gate)
        {
            return [.. _texts.Names().Order(StringComparer.Ordinal).Select(Read).OfType<ScenarioEntry>()];
        }
    }

    /// <summary>One of them; null: there is none of this name.</summary>
    public ScenarioEntry? Find(string name)
    {
        lock (_gate)
        {
            return Read(name);
        }
    }

    /// <summary>Saves a text under the name that it gives itself.</summary>
    /// <param name="text">The scenario.</param>
    /// <param name="mayReplace">Whether one of the same name may go.</param>
    /// <exception cref="NotSavedException">When it is invalid, too long, one too many, or another one has its name.</exception>
    /// <exception cref="IOException">When the disk or the browser does not take it.</exception>
    public ScenarioEntry Save(string text, bool mayReplace)
    {
        ArgumentNullException.ThrowIfNull(text);
        SavedTexts.Check(text);
        var reading = ScenarioReader.Read(text);
        if (reading.File is not { } file)
        {
            throw new NotSavedException($"The scenario is invalid: {reading.Problems[0]}");
        }

        lock (_gate)
        {
            if (Read(file.Name) is not null && !mayReplace)
            {
                throw new NotSavedException($"A scenario named '{file.Name}' already exists. Use a different name, or replace the existing scenario.");
            }

            if (Read(file.Name) is null && _texts.Names().Count() >= MaxCount)
            {
                throw new NotSavedException($"The limit of {MaxCount} saved scenarios has been reached. Delete a scenario first.");
            }

            _texts.Write(file.Name, text);
        }

        return EntryOf(file.Name, text, reading);
    }

    /// <summary>Deletes one; nothing happens when it is gone already.</summary>
    public void Delete(string name)
    {
        lock (_gate)
        {
            _texts.Delete(name);
        }
    }

    private ScenarioEntry? Read(string name) => _texts.Read(name) is { } bytes ? EntryOf(name, TextDecoding.Show(bytes), ScenarioReader.Read(bytes)) : null;

    private static ScenarioEntry EntryOf(string name, string text, ScenarioReading reading) =>
        new(ScenarioEntry.MinePrefix + name, ScenarioOrigin.Mine, "", text, reading);
}

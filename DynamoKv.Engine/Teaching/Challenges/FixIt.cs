namespace DynamoKv.Engine.Challenges;

/// <summary>The rules of a challenge in which the player chooses settings that a hunt then attacks.</summary>
internal sealed record FixIt
{
    public ImmutableArray<FixItSetting> Settings { get; init; } = [];

    /// <summary>The assertions that must hold in every run of the hunt.</summary>
    public ImmutableArray<FixItRequirement> Guarantees { get; init; } = [];

    /// <summary>The assertions that must hold in the scenario as written, with its own faults.</summary>
    public ImmutableArray<FixItRequirement> Budgets { get; init; } = [];

    /// <summary>The number of runs in the hunt.</summary>
    public int Runs { get; init; } = 30;

    /// <summary>The smallest known number of settings to change.</summary>
    public int Par { get; init; }

    /// <summary>The choices of the par solution, by setting ID. Empty if the file gives only their number.</summary>
    public ImmutableSortedDictionary<string, string> Solution { get; init; } = ChallengeAnswer.Empty.Settings;

    /// <summary>Counts the settings for which an answer does not keep the starting choice.</summary>
    public int CountChanges(IReadOnlyDictionary<string, string> choices) =>
        Settings.Count(setting => choices.GetValueOrDefault(setting.Id, setting.Start) != setting.Start);
}

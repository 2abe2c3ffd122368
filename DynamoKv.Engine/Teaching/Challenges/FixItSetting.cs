using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>A scenario field that the player of a Fix it challenge may change.</summary>
internal sealed record FixItSetting
{
    /// <summary>The name of the setting in an answer.</summary>
    public string Id { get; init; } = "";

    public string Title { get; init; } = "";

    /// <summary>The path of the field, such as "cluster.quorum.r".</summary>
    public string Path { get; init; } = "";

    /// <summary>The names of the choices, such as "2", "on" or "500ms".</summary>
    public ImmutableArray<string> Choices { get; init; } = [];

    /// <summary>The value that each of <see cref="Choices"/> gives the field.</summary>
    public ImmutableArray<TextNode> Values { get; init; } = [];

    /// <summary>The choice that applies if an answer omits the setting.</summary>
    public string Start { get; init; } = "";
}

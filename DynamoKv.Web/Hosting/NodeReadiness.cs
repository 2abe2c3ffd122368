using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Hosting.Watching;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// A node serves when it works and knows a ring. That others are away does not make it less ready: whoever took it out
/// of service for that would have fewer members still.
/// </summary>
internal sealed class NodeReadiness(
    INodeHost host, KnownMembers members, Joiner joiner, NodeSettings settings, NodeSamples samples) : IReadiness
{
    public string? Problem => host.Trouble ?? (members.HasRing ? null
        : settings is { MayJoin: true, Seeds.IsEmpty: false } ? joiner.State
        : $"{host.Id} belongs to no cluster yet: a member's administrator has to join it.");

    public async ValueTask<string?> ShortageAsync(CancellationToken cancellation) =>
        await samples.RecentAsync(cancellation) is { } said
        && string.Join(' ', new[] { DefaultRequests.Problem(said), HealthSentence.Filling(said) }.OfType<string>()) is { Length: > 0 } sentences
            ? sentences
            : null;
}

using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios;

/// <summary>A swept parameter: a field path such as "cluster.quorum.r" and the values to try.</summary>
public sealed record SweepAxis(string Path, ImmutableArray<TextNode> Values);

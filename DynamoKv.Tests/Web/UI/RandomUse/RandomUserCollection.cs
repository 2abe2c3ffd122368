namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>Runs alone, because its tests wait until the whole thread pool is idle.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class RandomUserCollection
{
    public const string Name = "Random user";
}

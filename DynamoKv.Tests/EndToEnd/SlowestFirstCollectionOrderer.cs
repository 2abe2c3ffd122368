using DynamoKv.Tests;
using DynamoKv.Tests.Browser;
using DynamoKv.Tests.Browser.Site;
using DynamoKv.Tests.Processes;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(SlowestFirstCollectionOrderer))]

namespace DynamoKv.Tests;

/// <summary>
/// Starts the slowest test collections first so that the short collections run in parallel with them. Otherwise a slow
/// collection would run alone at the end and leave a CPU idle.
/// </summary>
public sealed class SlowestFirstCollectionOrderer : ITestCollectionOrderer
{
    private static readonly string[] SlowCollections =
    [
        BrowserCollection.Name, LabBrowserCollection.Name, ProcessCollection.Name, StaticSiteCollection.Name,
        LessonBrowserCollection.Name,
    ];

    /// <inheritdoc/>
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderBy(
            collection =>
                SlowCollections.Contains(collection.TestCollectionDisplayName)
                    ? Array.IndexOf(SlowCollections, collection.TestCollectionDisplayName)
                    : SlowCollections.Length)];
}

using System.Text.Json.Nodes;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;

namespace DynamoKv.Tests.Client.Caching;

/// <summary>Reads cache entries written by released versions.</summary>
/// <remarks>
/// The writer's clock stood at <see cref="AdjustableTimeProvider.StartTime"/>. It set <c>live</c> and a key of 2,000
/// letters without an expiry, and the other keys with a window of 20 minutes and an absolute expiration of an hour.
/// The file has both the value and the later marker of <c>removed</c>, and both the marker and the later value of
/// <c>again</c>. The tests store each pair as siblings.
/// </remarks>
public sealed class ReleasedCacheTests
{
    public static TheoryData<string> Commits => ReleasedFiles.GetCommitsWithFile("cache.jsonl");

    [Theory]
    [MemberData(nameof(Commits))]
    public Task Reads_values_without_an_expiry(string commit) => RunAsync(commit, async getAtMinute =>
    {
        Assert.Equal("tea", await getAtMinute("live", 1_000_000));
        Assert.Equal("long", await getAtMinute(new string('k', 2_000), 1_000_000));
    });

    [Theory]
    [MemberData(nameof(Commits))]
    public Task An_unread_sliding_entry_expires_a_tenth_after_its_window(string commit) =>
        RunAsync(commit, async getAtMinute => Assert.Null(await getAtMinute("sliding", 22)));

    [Theory]
    [MemberData(nameof(Commits))]
    public Task Gets_extend_a_sliding_entry_until_its_deadline(string commit) => RunAsync(commit, async getAtMinute =>
    {
        Assert.Equal("jam", await getAtMinute("sliding", 21));
        Assert.Equal("jam", await getAtMinute("sliding", 42));
        Assert.Equal("jam", await getAtMinute("sliding", 59));
        Assert.Null(await getAtMinute("sliding", 60));
    });

    [Theory]
    [MemberData(nameof(Commits))]
    public Task A_removal_marker_hides_only_the_earlier_value(string commit) => RunAsync(commit, async getAtMinute =>
    {
        Assert.Null(await getAtMinute("removed", 0));
        Assert.Equal("new", await getAtMinute("again", 0));
    });

    private static Task RunAsync(string commit, Func<Func<string, int, Task<string?>>, Task> test)
    {
        using var folder = new TemporaryFolder();
        var entries = File.ReadAllLines(ReleasedFiles.Unpack(commit, "cache.jsonl", folder.Path))
            .Select(line => JsonNode.Parse(line)!)
            .ToLookup(
                line => (string)line["key"]!,
                line => new BinaryData(
                    Convert.FromBase64String((string)line["value"]!), (string?)line["content_type"]));

        return Simulate.RunAsync(async world =>
        {
            var client = world.Client("ann");
            foreach (var siblings in entries)
            {
                var context = (await client.GetAsync(siblings.Key)).Context;
                foreach (var sibling in siblings)
                {
                    await client.PutAsync(context, sibling);
                }

                Assert.Equal(siblings.Count(), (await client.GetAsync(siblings.Key)).Siblings.Count);
            }

            var time = new AdjustableTimeProvider();
            var cache = new DynamoKvCache(client, time);
            await test(async (key, minute) =>
            {
                time.SetWallClockOffset(TimeSpan.FromMinutes(minute));
                return await cache.GetAsync(key) is { } value ? Encoding.UTF8.GetString(value) : null;
            });
        });
    }
}

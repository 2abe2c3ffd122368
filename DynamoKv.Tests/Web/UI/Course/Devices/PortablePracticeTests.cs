using DynamoKv.Engine.Practice;
using DynamoKv.Web.UI.Course.Practice;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>Tests that a progress link carries the Practice score.</summary>
public sealed class PortablePracticeTests
{
    private readonly StudentDevice _phone = new();
    private readonly StudentDevice _laptop = new();

    [Fact]
    public async Task A_full_score_fits_in_a_link()
    {
        var (random, score) = (new DeterministicRandom(7), PracticeScore.Empty);
        bool?[] outcomes = [true, false, null];
        for (var count = 0; count < PracticeScore.MaxResults; count++)
        {
            var topic = PracticeTopics.All.ElementAt(random.NextInt32(PracticeTopics.All.Count));
            score = score.With(new(topic, (ulong)random.NextInt32(1_000_000), outcomes[random.NextInt32(3)]));
        }

        _phone.Storage.Entries[PracticeScore.StorageKey] = score.Serialize();

        await _laptop.OpenAsync(await _phone.CreateLinkAsync());

        Assert.Equal(ReadResults(_phone), ReadResults(_laptop));
    }

    [Fact]
    public async Task A_merge_keeps_this_devices_first_answers_and_counts_nothing_twice()
    {
        _phone.Storage.Entries[PracticeScore.StorageKey] =
            $"merge-clocks 5 right\nmerge-clocks {ulong.MaxValue} right\nchoose-quorums 5 shown";
        _laptop.Storage.Entries[PracticeScore.StorageKey] = "merge-clocks 5 wrong";
        var link = await _phone.CreateLinkAsync();

        await _laptop.OpenAsync(link);
        await _laptop.OpenAsync(link);

        Assert.Equal(
            ["choose-quorums 5 shown", $"merge-clocks {ulong.MaxValue} right", "merge-clocks 5 wrong"],
            ReadResults(_laptop));
    }

    [Fact]
    public void Damaged_groups_are_skipped()
    {
        var score = PracticeScore.Unpack(new Dictionary<string, ulong[]>
        {
            ["merge-clocks right"] = [3, 0, 1],
            ["merge-clocks wrong"] = null!,
            ["no-such-topic right"] = [1],
            [""] = [1],
        });

        Assert.Equal("merge-clocks 3 right\nmerge-clocks 4 right", score.Serialize());
    }

    private static string[] ReadResults(StudentDevice device) =>
        [.. device.Storage.Entries[PracticeScore.StorageKey].Split('\n').Order(StringComparer.Ordinal)];
}

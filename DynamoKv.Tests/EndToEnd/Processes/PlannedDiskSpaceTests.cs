using System.Text.Json.Nodes;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

/// <summary>Tries a plan's estimate of disk space, and the advice of the status, on a real volume.</summary>
[Collection(TimedProcessCollection.Name)]
public sealed class PlannedDiskSpaceTests
{
    private const int KeyCount = 600;
    private const int ValueLength = 50_000;

    [Fact]
    public async Task A_plan_warns_of_the_disk_that_a_leave_fills_and_the_advice_finishes_the_leave()
    {
        Requires.TmpfsMounts();
        using var folder = new TemporaryFolder();
        using var volume = new TmpfsVolume(Path.Combine(folder.Path, "node-2"), mebibytes: 64);
        using var cluster = await RealCluster.StartAsync(4, folder.Path);
        var (first, small) = (cluster.Nodes[0], cluster.Nodes[1]);
        await LoadAsync(first);

        // After the leave, each of the three members has every key.
        var missingBytes = (double)(KeyCount - await CountKeysAsync(small)) * ValueLength;
        await AdminAsync(first, "plan", "leave", "node-4");
        await WaitForEstimateAsync(first, disk => (bool?)disk["could_fill"] == false
            && ((long?)disk["incoming_bytes"] / missingBytes) is > 0.7 and < 1.4);

        volume.FillExcept(mebibytes: 9);
        await WaitForEstimateAsync(first, disk => (bool?)disk["could_fill"] == true);
        Assert.Contains("The disk of node-2 could fill", await AdminAsync(first, "plan"), StringComparison.Ordinal);
        await WaitForStatusAsync(first, "add members with larger disks");

        await AdminAsync(first, "commit");
        var status = await WaitForStatusAsync(first, "The disk of node-2 is full");
        Assert.Contains("enlarge the volume", status, StringComparison.Ordinal);
        Assert.DoesNotContain("add members", status, StringComparison.Ordinal);
        Assert.Contains("still in progress", await AdminAsync(first, "clear"), StringComparison.Ordinal);

        volume.Resize(mebibytes: 128);
        await WaitForStatusAsync(first, "3 of 3 members");
        Assert.Equal(KeyCount, await CountKeysAsync(small));
    }

    private static async Task LoadAsync(RealNode node)
    {
        using var client = new LedgerClient();
        for (var number = 1; number <= KeyCount; number++)
        {
            var (key, value) = ("key-" + number, RandomValues.Create(new((ulong)number), ValueLength));
            await Eventually.AssertAsync(
                async () => (await client.PutAsync(node, key, value, "?w=3&pw=3")).Status == 200, $"{key} is stored");
        }
    }

    private static async Task<int> CountKeysAsync(RealNode node) =>
        (int)JsonNode.Parse(await AdminAsync(node, "status", "--json"))!["storage"]!["key_count"]!;

    private static Task WaitForEstimateAsync(RealNode node, Func<JsonNode, bool> condition) => Eventually.AssertAsync(
        async () => JsonNode.Parse(await AdminAsync(node, "plan", "--json"))!["plan"]!["disks"]!.AsArray()
            .Any(disk => (string?)disk!["node_id"] == "node-2" && condition(disk)),
        "the plan has the expected estimate for node-2");

    private static async Task<string> WaitForStatusAsync(RealNode node, string text)
    {
        var status = "";
        await Eventually.AssertAsync(
            async () => (status = await AdminAsync(node, "status")).Contains(text, StringComparison.Ordinal),
            $"the status says '{text}'");
        return status;
    }

    private static async Task<string> AdminAsync(RealNode node, params string[] arguments)
    {
        using StringWriter output = new(), errors = new();
        var code = await CliRunner.RunAsync(["admin", .. arguments, "--url", $"{node.ClientAddress}"], output, errors);
        Assert.True(code == 0, $"{output}{errors}");
        return output.ToString();
    }
}

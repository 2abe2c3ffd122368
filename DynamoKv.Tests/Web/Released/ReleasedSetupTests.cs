using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.Released;

/// <summary>Tests that results which are identified by a scenario's text in format 1 are still found.</summary>
public sealed class ReleasedSetupTests
{
    private const string Crash = "faults: [ { id: f, at: 500ms, for: 500ms, crash: { node: B } } ]\n";

    // The hashes are from the baselines.jsonl that 0.11.0 wrote.
    [Theory]
    [InlineData("profile: production", "", "0D4E7749677BE42BA34D190EA0E8857B5FAF0130CE95F0339B46B2462F9AE81C")]
    [InlineData(
        "nodes: 3", ", retry: { max: 1, timeout: 100ms }",
        "AEE6DE2EFEC93EDD70F0D972F71AC23F406924059A337447062C0AF74BEB13E5")]
    [InlineData(
        "profile: production, features: { bulk_puts: false }", ", retry: { max: 1, policy: timeouts }",
        "99D9097217578230722E7D22E448124030F789390062E4CC4F9E8B43878C9B45")]
    public void A_baseline_is_found_only_for_a_file_with_the_same_results(string cluster, string retry, string hash)
    {
        Assert.Contains(hash, ListHashes(format: 1));
        Assert.DoesNotContain(hash, ListHashes(format: 2));

        IEnumerable<string> ListHashes(int format) => PreviewRunKey.ListStoredHashes(BaselinePlan.Create(
            ScenarioReader.Require(
                $"dynamokv: {format}\nname: b\nuntil: 2s\nsettle: 0\ncluster: {{ {cluster} }}\n"
                + $"workload: {{ clients: 1{retry} }}\n{Crash}")).File!);
    }

    [Fact]
    public void A_baseline_of_0_13_is_found()
    {
        var file = ScenarioReader.Require(
            "dynamokv: 2\nname: b\nuntil: 2s\nsettle: 0\ncluster: { service: { time: 1ms } }\n"
            + $"workload: {{ clients: 1, keys: {{ count: 5, preload: true }}, retry: {{}} }}\n{Crash}");

        Assert.Contains(
            "17F4E3BF8FECFB58439C5DF943129CB0647981B8741AF0A35FAD4EEB6D7DDA8D",
            PreviewRunKey.ListStoredHashes(BaselinePlan.Create(file).File!));
    }

    [Fact]
    public void A_baseline_of_0_12_is_found_although_its_file_now_has_other_defaults()
    {
        var file = ScenarioReader.Require(
            "dynamokv: 2\nname: b\nuntil: 2s\nsettle: 0\ncluster: { service: { time: 1ms } }\n"
            + $"workload: {{ clients: 1, retry: {{}} }}\n{Crash}");

        Assert.Contains(
            "CEDBA75F4A8E7BA7FBBF1808955ABC3BD995CF9F8DDE2D5DE703F9FA9AFC7B08",
            PreviewRunKey.ListStoredHashes(BaselinePlan.Create(file).File!));
    }
}

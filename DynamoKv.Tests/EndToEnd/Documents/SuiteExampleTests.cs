using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the pytest and node:test suites in examples/testing under 'dynamokv test'.</summary>
public sealed class SuiteExampleTests : IDisposable
{
    private const string RelativeLikes = "examples/testing/likes.test.mjs";

    private static readonly string Likes = Repository.GetPath(RelativeLikes);

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public Task The_pytest_fixture_accepts_equal_names_subtests_and_long_parameters() => CheckFixtureAsync(
        "conftest.py", "test_suite.py", $"{Requires.Program("pytest-3")} -q -p no:cacheprovider", """
        import urllib.request, pytest

        def exercise(cluster):
            cluster.post("control", action="start_faults")
            urllib.request.urlopen(urllib.request.Request(f"{cluster.url}/api/v1/data/k", b"v", {
                "Content-Type": "application/octet-stream"}, method="PUT")).close()

        class TestLikes:
            def test_survive(self, cluster): exercise(cluster)

        class TestVotes:
            def test_survive(self, cluster): exercise(cluster)

        @pytest.mark.parametrize("value", ["x" * 5000 + "a", "x" * 5000 + "b"])
        def test_long(cluster, value): exercise(cluster)

        def test_parent(cluster):
            for title in ("one", "two\nlines"):
                with cluster.subtest(title): exercise(cluster)
        """);

    [Fact]
    public Task The_node_fixture_accepts_equal_names_subtests_and_long_titles() => CheckFixtureAsync(
        "cluster.mjs", "suite.test.mjs", $"{Requires.Program("node")} --test", """
        import { describe } from "node:test";
        import { clusterTest } from "./cluster.mjs";

        async function exercise({ url, control }) {
          await control("start_faults");
          await fetch(`${url}/api/v1/data/k`, { method: "PUT", body: "v" });
        }

        for (const group of ["likes", "votes"]) describe(group, () => { clusterTest("survive", exercise); });
        for (const end of ["a", "b"]) clusterTest("x".repeat(5000) + end, exercise);
        clusterTest("parent", async () => {
          for (const title of ["one", "two\nlines"]) await clusterTest(title, exercise);
        });
        """);

    [Fact]
    public async Task The_node_fixture_ends_a_test_after_its_own_hooks()
    {
        File.Copy(Repository.GetPath("examples/testing/cluster.mjs"), Path.Combine(_folder.Path, "cluster.mjs"));
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "suite.test.mjs"), """
            import { clusterTest } from "./cluster.mjs";

            clusterTest("cleans up", ({ url, t }) => {
              t.after(() => fetch(`${url}/api/v1/data/k`, { method: "DELETE" }));
              throw new Error("The check failed.");
            });
            """, TestContext.Current.CancellationToken);

        var output = await RunAsync($"dynamokv test -- {Requires.Program("node")} --test", expectedCode: 1);

        Assert.Contains("Run 1 fails", output, StringComparison.Ordinal);
        Assert.DoesNotContain("had ended", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pytest_suite_passes()
    {
        var suite = Repository.GetPath("examples/testing/test_cart_hunt.py");
        var pytest = $"{Requires.Program("pytest-3")} -q -p no:cacheprovider '{suite}'";

        var output = await RunAsync($"dynamokv test --runs 6 -- {pytest}", expectedCode: 0);

        Assert.Contains("No failure found in 6 runs", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_node_suite_passes()
    {
        var output = await RunAsync(
            $"dynamokv test --runs 10 -- {Requires.Program("node")} --test '{Likes}'", expectedCode: 0);

        Assert.Contains("No failure found in 10 runs", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_node_suite_runs_in_every_order_as_the_readme_shows()
    {
        Requires.Program("node");
        var readme = await File.ReadAllTextAsync(
            Repository.GetPath("README.md"), TestContext.Current.CancellationToken);
        var step = Assert.Single(
            TranscriptStep.ExtractFromMarkdown(readme),
            step => step.Command.Contains(RelativeLikes, StringComparison.Ordinal));

        var output = await RunAsync(
            step.Command.Replace(RelativeLikes, $"'{Likes}'", StringComparison.Ordinal), expectedCode: 0);

        Assert.True(step.Matches(output), output);
    }

    [Fact]
    public async Task The_bug_in_the_node_suite_is_found_in_its_second_test()
    {
        var output = await RunAsync(
            $"BUG=1 dynamokv test -- {Requires.Program("node")} --test '{Likes}'", expectedCode: 1);

        Assert.Contains("'likes.test.mjs > concurrent likes survive'", output, StringComparison.Ordinal);
        Assert.Contains("A like is lost.", output, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private async Task CheckFixtureAsync(string fixture, string file, string runner, string suite)
    {
        File.Copy(Repository.GetPath($"examples/testing/{fixture}"), Path.Combine(_folder.Path, fixture));
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, file), suite, TestContext.Current.CancellationToken);

        var output = await RunAsync($"dynamokv test --runs 1 -- {runner} {file}", expectedCode: 0);

        Assert.Contains("No failure found in 1 run of 6 tests", output, StringComparison.Ordinal);
    }

    private async Task<string> RunAsync(string command, int expectedCode)
    {
        Requires.Bash();
        using var shell = new ShellProcess(command, _folder.Path);
        Assert.True(await shell.WaitForExitCodeAsync() == expectedCode, shell.Output);
        return shell.Output;
    }
}

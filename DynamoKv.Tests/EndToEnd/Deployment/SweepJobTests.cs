// Tests the Kubernetes jobs for a distributed sweep by running their scripts locally.
using System.Diagnostics;
using System.Security.Cryptography;
using DynamoKv.Tests.Cli.Run;

namespace DynamoKv.Tests.Deployment;

public sealed class SweepJobTests : IDisposable
{
    private static readonly IReadOnlyList<Manifest> Documents = Manifest.ReadAll("deploy/kubernetes/sweep.yaml");

    private readonly RunCommandWorkspace _workspace = new();

    private static Manifest[] Jobs => [.. Documents.Where(one => one["kind"].Text == "Job")];

    public void Dispose() => _workspace.Dispose();

    [Fact]
    public void Sweep_and_merge_jobs_have_consistent_and_secure_settings()
    {
        var (sweep, merge) = (Jobs[0], Jobs[1]);

        Assert.Equal("Indexed", sweep["spec", "completionMode"].Text);
        Assert.All(Jobs, job => Assert.Equal(sweep["spec", "completions"].Text, GetContainer(job)["env"].Items.Single(one => one["name"].Text == "PARTS")["value"].Text));
        Assert.Equal(GetVolumeClaimName(sweep), GetVolumeClaimName(merge));
        foreach (var job in Jobs)
        {
            var (pod, container) = (job["spec", "template"], GetContainer(job));
            // Job pods need a different label, or the services would route client traffic to them.
            Assert.NotEqual("dynamokv", pod["metadata", "labels", "app.kubernetes.io/name"].Text);
            Assert.Empty(container["volumeMounts"].Items.Select(mount => mount["name"].Text).Except(pod["spec", "volumes"].Items.Select(volume => volume["name"].Text)));
            Assert.Equal("true", pod["spec", "securityContext", "runAsNonRoot"].Text);
            Assert.Equal("true", container["securityContext", "readOnlyRootFilesystem"].Text);
        }
    }

    [Fact]
    public void Instructions_delete_the_finished_jobs_and_nothing_else_before_a_sweep()
    {
        var commands = File.ReadLines(Repository.GetPath("deploy/kubernetes/sweep.yaml"))
            .Where(line => line.StartsWith("#   kubectl ", StringComparison.Ordinal))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[2..]).ToArray();

        Assert.Equal(["delete", "apply", "wait", "wait", "logs"], commands.Select(words => words[0]));
        Assert.Equal(
            Jobs.Select(job => job["metadata", "name"].Text).Prepend("job"),
            commands[0].Skip(1).Where(word => !word.StartsWith("--", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("docs/operate/kubernetes.md")]
    [InlineData("deploy/kubernetes/sweep.yaml")]
    public void Instructions_wait_for_the_shared_volume_before_they_wait_for_the_jobs(string file)
    {
        var claim = GetVolumeClaimName(Jobs[0]);

        Assert.Matches(
            $"(?s)kubectl wait pvc/{claim} [^\n]*=Bound --timeout=5m.*kubectl wait job/",
            File.ReadAllText(Repository.GetPath(file)));
    }

    [Fact]
    public async Task Merging_two_sweep_parts_gives_the_same_results_as_a_single_run()
    {
        Requires.Linux("the shell tools of the container image");
        var text = Documents[0]["data", "sweep.yaml"].Text
            .Replace("repeat: 200", "repeat: 1", StringComparison.Ordinal).Replace(
                "until: 20s", "until: 6s\nsettle: 1s", StringComparison.Ordinal)
            .Replace("100/s", "10/s", StringComparison.Ordinal);
        var scenario = _workspace.WriteScenario("sweep.yaml", text);

        var parts = await Task.WhenAll(RunJobAsync(Jobs[0], "0"), RunJobAsync(Jobs[0], "1"));
        var merged = await RunJobAsync(Jobs[1], "");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("whole"));

        Assert.All([.. parts, merged], one => Assert.True(one.Code == 0, one.Output));
        var resultFolder = Path.GetFileName(Assert.Single(Directory.GetDirectories(_workspace.GetPath(""), "*-of-2")));
        // The folder name includes the scenario's hash, so an edited scenario does not reuse old results.
        Assert.StartsWith(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12], resultFolder, StringComparison.Ordinal);
        Assert.Equal([2, 2], new[] { "part-0", "part-1" }.Select(part => File.ReadAllLines(_workspace.GetPath($"{resultFolder}/{part}/results.jsonl")).Length));
        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("latest"));
    }

    [Theory]
    [InlineData("0", "the scenario could not be run")]
    [InlineData("4", "its pod failed four times")]
    public async Task The_merge_job_fails_and_names_a_part_that_gave_up(string failures, string reason)
    {
        Requires.Linux("the shell tools of the container image");
        _workspace.WriteScenario("sweep.yaml", "dynamokv: 1\nunknown: 1\n");

        var parts = await Task.WhenAll(RunJobAsync(Jobs[0], "0", failures), RunJobAsync(Jobs[0], "1", failures));
        var merged = await RunJobAsync(Jobs[1], "");

        Assert.All(parts, part => Assert.Equal(GetFinalExitCode(Jobs[0]), part.Code));
        Assert.Equal(GetFinalExitCode(Jobs[1]), merged.Code);
        Assert.Contains($"Part 1 failed, because {reason}", merged.Output, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_workspace.GetPath(""), "failed-*", SearchOption.AllDirectories));
    }

    [Fact]
    public void The_single_file_has_the_same_jobs_and_scenario_as_the_kustomization()
    {
        string Read(string file) => File.ReadAllText(Repository.GetPath($"deploy/{file}"));

        Assert.EndsWith("---\n" + Read("sweep/jobs.yaml"), Read("kubernetes/sweep.yaml"), StringComparison.Ordinal);
        Assert.Equal(Read("sweep/scenario.yaml"), Documents[0]["data", "sweep.yaml"].Text);
        Assert.NotEmpty(k8s.KubernetesYaml.LoadAllFromString(Read("sweep/results.yaml"), strict: true));
    }

    /// <summary>Returns the exit code after which Kubernetes does not start the pod again.</summary>
    private static int GetFinalExitCode(Manifest job) => int.Parse(
        job["spec", "podFailurePolicy", "rules"].Items[^1]["onExitCodes", "values"].Items[0].Text, CultureInfo.InvariantCulture);

    private static Manifest GetContainer(Manifest job) =>
        Assert.Single(job["spec", "template", "spec", "containers"].Items);

    private static string GetVolumeClaimName(Manifest job) =>
        job["spec", "template", "spec", "volumes"].Items[0]["persistentVolumeClaim", "claimName"].Text;

    private async Task<(int Code, string Output)> RunJobAsync(Manifest job, string index, string failures = "0")
    {
        var script = Assert.Single(GetContainer(job)["args"].Items).Text
            .Replace("/results/", _workspace.GetPath("") + "/", StringComparison.Ordinal).Replace(
                "/scenario/", _workspace.GetPath("") + "/", StringComparison.Ordinal);
        var start = new ProcessStartInfo("/bin/sh", [.. GetContainer(job)["command"].Items.Skip(1)
            .Select(word => word.Text), script])
        {
            // Matches the image's working directory, which contains the program.
            WorkingDirectory = AppContext.BaseDirectory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        (start.Environment["JOB_COMPLETION_INDEX"], start.Environment["PARTS"]) = (index, "2");
        start.Environment["FAILURES"] = failures;
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output + await errors);
    }
}

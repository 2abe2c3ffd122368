using System.Diagnostics;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests the 'test' command with real programs.</summary>
[Slow]
public sealed class TestProcessTests : IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly string Orders = Repository.GetPath("DynamoKv.Tests/EndToEnd/Cli/Programs/orders.py");

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Pipe => Path.Combine(_folder.Path, "pipe");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("double-count", "an order counts twice(?s:.*)The write is stored on [A-E]")]
    [InlineData("first-sibling", "an order is missing")]
    [InlineData("closed-connection", "ConnectionResetError|RemoteDisconnected")]
    [InlineData("unknown-outcome", "a failed order is in")]
    public async Task A_planted_bug_is_found_and_shrunk_and_replays(string bug, string expected)
    {
        string[] program = [Requires.Program("python3"), "-S", Orders, bug];

        var (code, output) = await TestAsync(["--", .. program]);

        Assert.True(code == 1, output);
        Assert.Matches($@"^Run \d+ fails with (1 fault|2 faults):(?s:.*)({expected})", output);
        var reported = WorldCaseText.Parse(Regex.Match(output, "--replay '(.*)'").Groups[1].Value);
        var launcher = new ProgramLauncher(program, Minute);
        await using var host = await TestClusterHost.StartAsync(launcher.RunAsync, Minute);
        var replays = Enumerable.Range(0, 20).Select(_ => host.Execute(SuiteRun.Select(reported), Cancellation));
        var outcomes = await Task.Run(
            () => replays.Select(run => (run.Exit.Describe(), run.Result.ComputeFingerprint())).ToHashSet(),
            Cancellation);
        Assert.Contains(Assert.Single(outcomes).Item1.Split('\n')[^1], output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_correct_program_passes_whatever_the_settings_in_the_environment()
    {
        string[] arguments = ["test", "--runs", "60", "--", Requires.Program("python3"), "-S", Orders, "correct"];
        var start = new ProcessStartInfo(
            "dotnet", [Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll"), .. arguments])
        {
            RedirectStandardOutput = true,
            WorkingDirectory = _folder.Path,
        };
        string[] names = ["PORT", "ASPNETCORE_URLS", "DYNAMOKV_SECRETS", "DYNAMOKV_URL", "DynamoKv__Quorum__N"];
        foreach (var name in names)
        {
            start.Environment[name] = "invalid";
        }

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(Cancellation);
        await process.WaitForExitAsync(Cancellation);

        Assert.StartsWith("No failure found in 60 runs", output, StringComparison.Ordinal);
        Assert.Equal(0, process.ExitCode);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public async Task A_Node_program_is_reported_with_its_own_error()
    {
        const string Script = """
            fetch(`${process.env.DYNAMOKV_URL}/api/v1/data/cart`, { method: "PUT", body: "milk" })
                .catch(() => { throw new RangeError("the put failed"); });
            """;

        var (code, output) = await TestAsync("--", Requires.Program("node"), "-e", Script);

        Assert.Equal(1, code);
        Assert.Matches(@"^Run \d+ fails with 1 fault:(?s:.*)RangeError: the put failed\n", output);
    }

    [Fact]
    public async Task Without_faults_a_program_can_expect_every_request_to_succeed()
    {
        const string Script = """
            const url = process.env.DYNAMOKV_URL;
            const put = user => fetch(`${url}/as/${user}/api/v1/data/k`, { method: "PUT", body: user });
            for (const user of ["ann", "bob"]) put(user).then(() => put(user));
            """;

        var (code, output) = await TestAsync("--no-faults", "--", Requires.Program("node"), "-e", Script);

        Assert.Equal(0, code);
        Assert.Matches(@"\nThe program: \d+ runs, no faults, (all )?\d orders", output);
    }

    [Theory]
    [InlineData("cat; echo no input", 0, "no input")]
    [InlineData("seq 7000000; echo the end; exit 3", 3, "7000000\nthe end")]
    [InlineData("kill -9 $$", 137, "The program exits with code 137 (signal 9).")]
    public async Task An_unusual_program_ends_with_a_description(string script, int code, string expected)
    {
        Requires.Bash();

        var exit = await new ProgramLauncher(["sh", "-c", script], Minute).RunAsync("", null, Cancellation);

        Assert.Equal(code, exit.Code);
        Assert.EndsWith(expected, exit.Describe(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("exit", 0)]
    [InlineData("sleep 600", null)]
    [Limit("Real time per run of dynamokv test")]
    public async Task A_run_ends_the_children_of_the_program(string ending, int? code)
    {
        Requires.Unix("process groups");
        using var reader = await StartPipeReaderAsync();
        var timeout = code is null ? TimeSpan.FromSeconds(3) : Minute;
        var launcher = new ProgramLauncher(["sh", "-c", $"exec 3>\"$0\"; (sleep 600 &); {ending}", Pipe], timeout);

        var exit = await launcher.RunAsync("", null, Cancellation);

        Assert.Equal(code, exit.Code);
        await reader.WaitForExitAsync(Cancellation).WaitAsync(Minute, Cancellation);
    }

    [Theory]
    [InlineData("TERM", 2)]
    [InlineData("HUP", 129)]
    [InlineData("KILL", 137)]
    public async Task A_signal_ends_the_program_and_its_children(string signal, int code)
    {
        Requires.Linux("the 'env --default-signal' command");
        using var reader = await StartPipeReaderAsync();
        var script = $"exec 3>\"$0\"; (sleep 600 &); read -r line; kill -{signal} $PPID; sleep 600";
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");

        // The tests may run with SIGHUP ignored, which a child inherits.
        using var process = Process.Start(
            "env", ["--default-signal", "dotnet", program, "test", "--", "sh", "-c", script, Pipe]);
        await process.WaitForExitAsync(Cancellation);

        Assert.Equal(code, process.ExitCode);
        await reader.WaitForExitAsync(Cancellation).WaitAsync(Minute, Cancellation);
    }

    // The reader of a named pipe exits only when every process that has inherited the pipe has ended.
    private async Task<Process> StartPipeReaderAsync()
    {
        using var create = Process.Start("mkfifo", [Pipe]);
        await create.WaitForExitAsync(Cancellation);
        return Process.Start("cat", [Pipe]);
    }

    private async Task<(int Code, string Output)> TestAsync(params string[] arguments)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        var code = await CliRunner.RunAsync(["test", "--out", _folder.Path, .. arguments], output, TextWriter.Null);
        return (code, output.ToString());
    }
}

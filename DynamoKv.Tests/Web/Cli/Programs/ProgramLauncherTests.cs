using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Programs;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests how the 'test' command starts and stops a program.</summary>
public sealed class ProgramLauncherTests : IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("cart", "cart")]
    [InlineData(null, "chosen")]
    public void The_selection_of_the_user_stays_unless_a_test_is_named(string? test, string expected)
    {
        var variables = new Dictionary<string, string?> { ["DYNAMOKV_TEST"] = "chosen" };

        ProgramLauncher.SetVariables(variables, "", test);

        Assert.Equal(expected, variables["DYNAMOKV_TEST"]);
    }

    [Theory]
    [InlineData("*", false)]
    [InlineData("example.org", true)]
    public void The_proxy_is_removed_only_if_no_host_uses_it(string exceptions, bool isKept)
    {
        var variables = new Dictionary<string, string?> { ["no_proxy"] = exceptions, ["http_proxy"] = "proxy" };

        ProgramLauncher.SetVariables(variables, "", null);

        Assert.Equal(isKept, variables.ContainsKey("http_proxy"));
    }

    [Theory]
    [InlineData("#!/bin/sh\r\n", true, "CRLF")]
    [InlineData("#!/usr/bin/env sh\r\n", true, "CRLF")]
    [InlineData("\uFEFF#!/bin/sh\n", true, "byte order mark")]
    [InlineData("#! /missing/sh -e\n", true, "interpreter '/missing/sh'")]
    [InlineData("#!/usr/bin/env missing-shell\n", true, "interpreter 'missing-shell'")]
    [InlineData("#!/bin/sh\n", false, "no execute permission")]
    public void A_script_that_cannot_start_is_refused_with_the_cause(string text, bool isExecutable, string expected)
    {
        var path = WriteScript(text, isExecutable);

        var error = Assert.Throws<SettingException>(() => new ProgramLauncher([path], Minute));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_script_that_names_no_interpreter_runs_in_the_shell()
    {
        var launcher = new ProgramLauncher([WriteScript("echo \"$1\"; exit 3\n", isExecutable: true), "a b"], Minute);

        var exit = await launcher.RunAsync("", null, TestContext.Current.CancellationToken);

        Assert.Equal((3, "a b\n"), (exit.Code, exit.Output));
    }

    [Fact]
    public async Task A_program_does_not_ignore_a_broken_pipe() =>
        Assert.Equal(128 + 13, (await RunAsync("kill -PIPE $$", Minute)).Code);

    [Fact]
    public async Task A_child_can_clean_up_after_a_timeout_even_if_its_parent_exits_first()
    {
        const string Script = """
            sh -c 'trap "kill -9 $PPID; sleep 0.2; echo cleaned; exit" INT; sleep 600'
            exit
            """;

        var exit = await RunAsync(Script, TimeSpan.FromSeconds(2));

        Assert.Equal((null, "cleaned\n"), (exit.Code, exit.Output));
    }

    [Fact]
    public async Task The_first_lines_of_a_long_passing_run_are_not_the_cause()
    {
        var passing = await RunAsync("echo starting; seq 50000", Minute);
        var failing = await RunAsync("echo starting; echo cart lost; exit 1", Minute);

        Assert.Equal("cart lost", failing.Without(passing).Describe());
    }

    private Task<ProgramExit> RunAsync(string script, TimeSpan timeout) =>
        new ProgramLauncher([WriteScript($"#!/usr/bin/env sh\n{script}\n", isExecutable: true)], timeout)
            .RunAsync("", null, TestContext.Current.CancellationToken);

    private string WriteScript(string text, bool isExecutable)
    {
        Requires.Unix("scripts that name their interpreter");
        var path = Path.Combine(_folder.Path, "check");
        File.WriteAllText(path, text);
        if (isExecutable && !OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }

        return path;
    }
}

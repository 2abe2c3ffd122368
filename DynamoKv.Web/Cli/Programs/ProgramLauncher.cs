using System.ComponentModel;
using System.Diagnostics;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Runs the program under test as a child process, and ends the processes that it leaves behind.</summary>
/// <remarks>
/// A process whose parent has exited is no longer in the program's process tree, but it stays in the program's process
/// group. On Unix, the program is therefore detached, which makes it the leader of a new session and group.
/// </remarks>
internal sealed class ProgramLauncher
{
    public const string TestVariable = "DYNAMOKV_TEST";
    public const string Shell = "/bin/sh";

    private const string LoopbackHosts = "127.0.0.1,localhost";
    private const int UnknownFormat = 8; // ENOEXEC on Linux and macOS.

    // A daemon that has left the process group can keep the pipes open forever.
    private static readonly TimeSpan MaxDrainTime = TimeSpan.FromSeconds(1);

    private static readonly string[] ProxyExceptionVariables = ["no_proxy", "NO_PROXY"];
    private static readonly string[] ProxyVariables = ["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"];

    private readonly string[] _commandLine;
    private readonly TimeSpan _timeout;

    /// <exception cref="SettingException">The program is missing or cannot start.</exception>
    public ProgramLauncher(string[] commandLine, TimeSpan timeout)
    {
        _commandLine = [ProgramFile.Resolve(commandLine[0]), .. commandLine[1..]];
        _timeout = timeout;
    }

    /// <summary>Runs the program once, against the test cluster at a URL.</summary>
    /// <param name="url">The base URL of the test cluster.</param>
    /// <param name="test">The only test that needs to run, or null to keep the user's own selection.</param>
    /// <param name="cancellationToken">Stops the program.</param>
    /// <exception cref="SettingException">The program cannot be started.</exception>
    public async Task<ProgramExit> RunAsync(string url, string? test, CancellationToken cancellationToken)
    {
        using var watchdog = OperatingSystem.IsWindows() ? null : new ProgramWatchdog();
        using var process = Start(_commandLine, url, test);
        watchdog?.Watch(process);
        var stopper = new ProgramStopper(process);
        using var signals = new TerminationSignals(
            signal => stopper.StopAsync(signal).Wait(CancellationToken.None), stopper.Kill);
        process.StandardInput.Close();
        using var outputPipe = process.StandardOutput;
        using var errorPipe = process.StandardError;
        using var reading = new CancellationTokenSource();
        var (output, errors) = (new OutputTail(), new OutputTail());
        var drained = Task.WhenAll(
            Task.Run(() => output.ReadAsync(outputPipe.BaseStream, reading.Token), CancellationToken.None),
            Task.Run(() => errors.ReadAsync(errorPipe.BaseStream, reading.Token), CancellationToken.None));

        var exited = stopper.Exited;
        await exited.WaitAsync(_timeout, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        int? code = process.HasExited ? process.ExitCode : null;
        await stopper.StopAsync();
        await Task.WhenAll(exited, drained).WaitAsync(MaxDrainTime, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await reading.CancelAsync();

        // After a signal, the exit code means nothing. The signal's next handler cancels the token.
        await Task.Delay(signals.HasReceivedAny ? MaxDrainTime : TimeSpan.Zero, cancellationToken);
        return new ProgramExit(code, output.ToString(), errors.ToString())
        {
            Beginning = output.GetBeginning() + errors.GetBeginning(),
        };
    }

    internal static void SetVariables(IDictionary<string, string?> variables, string url, string? test)
    {
        variables[AdminClient.UrlEnvironmentVariable] = url;
        if (test is not null)
        {
            variables[TestVariable] = test;
        }

        // Python otherwise iterates over a set in another order in each process, so runs would not repeat.
        variables.TryAdd("PYTHONHASHSEED", "0");

        // Libraries disagree about which spelling wins, and accept '*' only as the whole value.
        string[] hosts =
        [
            .. ProxyExceptionVariables.Select(name => variables.TryGetValue(name, out var value) ? value : null)
                .OfType<string>().Where(value => value.Length > 0).Distinct(),
        ];
        foreach (var name in ProxyExceptionVariables)
        {
            variables[name] = hosts.Contains("*") ? "*" : string.Join(',', hosts.Append(LoopbackHosts));
        }

        // .NET does not understand '*'.
        foreach (var name in hosts.Contains("*") ? ProxyVariables : [])
        {
            variables.Remove(name);
        }
    }

    private static Process Start(string[] commandLine, string url, string? test)
    {
        if (!OperatingSystem.IsWindows())
        {
            UnixSignals.ResetForChildren();
        }

        var start = new ProcessStartInfo(commandLine[0], commandLine[1..])
        {
            StartDetached = !OperatingSystem.IsWindows(), // On Windows, Ctrl+C reaches the program through the console.
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (OperatingSystem.IsWindows())
        {
            start.KillOnParentExit = true;
        }

        SetVariables(start.Environment, url, test);
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception error)
            when (error.NativeErrorCode == UnknownFormat && !OperatingSystem.IsWindows() && commandLine[0] != Shell)
        {
            return Start([Shell, .. commandLine], url, test); // Shells also run a script that has no '#!' line.
        }
        catch (Win32Exception error)
        {
            throw InputFile.CreateError(error.Message);
        }
    }
}

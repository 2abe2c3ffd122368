using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Runs the program under test as a child process, and ends the processes that it leaves behind.</summary>
/// <remarks>
/// A process whose parent has exited is no longer in the program's process tree, but it stays in the program's process
/// group. .NET cannot create a group on Unix, so the program is started through <c>setsid</c> where that exists.
/// </remarks>
internal sealed class ProgramLauncher
{
    private const int KillSignal = 9;
    private const string LoopbackHosts = "127.0.0.1,localhost";

    // A daemon that has left the process group can keep the pipes open forever.
    private static readonly TimeSpan MaxDrainTime = TimeSpan.FromSeconds(1);

    private static readonly string[] ProxyExceptionVariables = ["no_proxy", "NO_PROXY"];

    private readonly string? _setsid = OperatingSystem.IsLinux() ? FindExecutable("setsid") : null;
    private readonly string[] _commandLine;
    private readonly TimeSpan _timeout;

    /// <exception cref="SettingException">The program does not exist.</exception>
    public ProgramLauncher(string[] commandLine, TimeSpan timeout)
    {
        var name = commandLine[0];
        var path = FindExecutable(name) ?? throw InputFile.CreateError(File.Exists(name)
            ? $"Cannot run '{name}'. Put its interpreter first, as in 'python3 check_cart.py', or make the file "
                + "executable and specify its path, as in './check_cart.py'."
            : $"The program '{name}' was not found. Check its name and the PATH variable, and pass each of its "
                + "arguments separately.");
        _commandLine = _setsid is null ? [path, .. commandLine[1..]] : [_setsid, path, .. commandLine[1..]];
        _timeout = timeout;
    }

    /// <summary>Runs the program once, against the test cluster at a URL.</summary>
    /// <exception cref="SettingException">The program cannot be started.</exception>
    public async Task<ProgramExit> RunAsync(string url, CancellationToken cancellationToken)
    {
        using var process = Start(url);
        var id = process.Id;
        using var signals = new TerminationSignals(() => Kill(process, id));
        process.StandardInput.Close();
        using var outputPipe = process.StandardOutput;
        using var errorPipe = process.StandardError;
        using var reading = new CancellationTokenSource();
        var (output, errors) = (new OutputTail(), new OutputTail());
        var drained = Task.WhenAll(
            Task.Run(() => output.ReadAsync(outputPipe.BaseStream, reading.Token), CancellationToken.None),
            Task.Run(() => errors.ReadAsync(errorPipe.BaseStream, reading.Token), CancellationToken.None));

        var exited = process.WaitForExitAsync(CancellationToken.None);
        await exited.WaitAsync(_timeout, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        int? code = process.HasExited ? process.ExitCode : null;
        Kill(process, id);
        await Task.WhenAll(exited, drained).WaitAsync(MaxDrainTime, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await reading.CancelAsync();

        // After a signal, the exit code means nothing. The signal's next handler cancels the token.
        await Task.Delay(signals.HasReceivedAny ? MaxDrainTime : TimeSpan.Zero, cancellationToken);
        return new ProgramExit(code, output.ToString(), errors.ToString());
    }

    internal static void SetVariables(IDictionary<string, string?> variables, string url)
    {
        variables[AdminClient.UrlEnvironmentVariable] = url;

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
    }

    // Searches as a shell does. Process.Start would prefer this program's own folder and the working folder.
    private static string? FindExecutable(string name)
    {
        var folders = Path.GetFileName(name) != name ? [""] : ReadList("PATH");
        var extensions = OperatingSystem.IsWindows() && !Path.HasExtension(name) ? ReadList("PATHEXT") : [""];
        return folders.SelectMany(folder => extensions.Select(extension => Path.Combine(folder, name + extension)))
            .Where(IsExecutable)
            .Select(Path.GetFullPath)
            .FirstOrDefault();

        static string[] ReadList(string variable) =>
            (Environment.GetEnvironmentVariable(variable) ?? "").Split(Path.PathSeparator);
    }

    private static bool IsExecutable(string path)
    {
        const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        try
        {
            return File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Execute) != 0);
        }
        catch (IOException)
        {
            return false; // The path is a broken link.
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int process, int signal);

    private Process Start(string url)
    {
        var start = new ProcessStartInfo(_commandLine[0], _commandLine[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        SetVariables(start.Environment, url);
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception error)
        {
            throw InputFile.CreateError(error.Message);
        }
    }

    private void Kill(Process process, int id)
    {
        try
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
        catch (Exception error) when (error is AggregateException or Win32Exception or InvalidOperationException)
        {
            // A process that belongs to another user cannot be ended, and a signal can arrive after the run.
        }

        if (_setsid is not null)
        {
            _ = SendSignal(-id, KillSignal);
        }
    }
}

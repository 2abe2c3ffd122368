using System.Diagnostics;

namespace DynamoKv.Tests;

/// <summary>
/// Everything that a test can require from the machine, and the only place that skips tests. Shells and signals are
/// assumed to exist on Linux and macOS, so a missing one fails the test instead of hiding it.
/// </summary>
internal static class Requires
{
    public static void Unix(string feature) =>
        Assert.SkipWhen(OperatingSystem.IsWindows(), $"This test requires {feature}, which Windows does not have.");

    public static void Linux(string feature) =>
        Assert.SkipUnless(OperatingSystem.IsLinux(), $"This test requires {feature}, which only Linux has.");

    public static void LinuxRoot() => Assert.SkipUnless(
        OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "This test must run as root on Linux.");

    public static void Bash() => Unix("Bash");

    public static void Signals() => Unix("POSIX signals");

    /// <summary>Returns the path of a program on the PATH.</summary>
    public static string Program(string name)
    {
        var path = FindProgram(name);
        Assert.SkipWhen(path is null, $"This test requires '{name}', which is not on the PATH.");
        return path!;
    }

    /// <summary>Returns the path of nginx. Fails instead of skipping if DYNAMOKV_NGINX_TESTS is "required".</summary>
    public static string Nginx() => PackagedProgram("nginx", "nginx-light", "DYNAMOKV_NGINX_TESTS");

    /// <summary>Returns the path of promtool. DYNAMOKV_ALERT_TESTS=required turns a skip into a failure.</summary>
    public static string Promtool() => PackagedProgram("promtool", "prometheus", "DYNAMOKV_ALERT_TESTS");

    public static void Device(string path) => Assert.SkipUnless(File.Exists(path), $"This system has no {path}.");

    public static Task MountNamespacesAsync() => NamespacesAsync("mount namespaces", "--mount", "true");

    /// <summary>Requires a private network, in which a server that listens on all interfaces exposes nothing.</summary>
    public static Task NetworkNamespacesAsync() =>
        NamespacesAsync("network namespaces", "--net", Program("ip"), "link", "set", "lo", "up");

    /// <summary>Tries to mount a tmpfs volume, because root in a container may not be allowed to.</summary>
    public static void TmpfsMounts()
    {
        LinuxRoot();
        var (mount, unmount) = (Program("mount"), Program("umount"));
        var folder = Directory.CreateTempSubdirectory("dynamokv-");
        var canMount = Succeeds(mount, "-t", "tmpfs", "tmpfs", folder.FullName) && Succeeds(unmount, folder.FullName);
        folder.Delete();
        Assert.SkipUnless(canMount, "This machine does not allow mounting a tmpfs volume.");

        static bool Succeeds(string program, params string[] arguments)
        {
            using var probe = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true })!;
            probe.WaitForExit();
            return probe.ExitCode == 0;
        }
    }

    public static void NoDisplay(bool hasDisplay) =>
        Assert.SkipWhen(hasDisplay, "This test would open a window on your screen.");

    /// <summary>Requires a build of the last release. DYNAMOKV_UPGRADE_TESTS=required makes a skip a failure.</summary>
    public static void LastRelease(string path)
    {
        const string Reason = "Set DYNAMOKV_OLD_PROGRAM to the path that .ci/last-release prints.";
        Assert.False(!File.Exists(path) && IsRequired("DYNAMOKV_UPGRADE_TESTS"), Reason);
        Assert.SkipUnless(File.Exists(path), Reason);
    }

    public static void UnsupportedRelease(string path) =>
        Assert.SkipUnless(File.Exists(path), "Needs a build of an unsupported release (docs/contributing/testing.md).");

    /// <summary>Fails the test instead of skipping it if DYNAMOKV_BROWSER_TESTS makes a browser mandatory.</summary>
    public static void Chromium((bool IsFailure, string Reason)? absence)
    {
        if (absence is var (isFailure, reason))
        {
            Assert.False(isFailure, reason);
            Assert.Skip(reason);
        }
    }

    private static async Task NamespacesAsync(string feature, params string[] arguments)
    {
        Linux(feature);
        using var probe = Process.Start(
            new ProcessStartInfo(Program("unshare"), ["--user", "--map-root-user", .. arguments])
            {
                RedirectStandardError = true,
            })!;
        await probe.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.SkipUnless(probe.ExitCode == 0, $"This machine does not allow unprivileged {feature}.");
    }

    private static string PackagedProgram(string name, string package, string modeVariable)
    {
        var reason = $"This test requires {name}. Install the package '{package}'.";
        var path = FindProgram(name, "/usr/sbin");
        Assert.False(path is null && IsRequired(modeVariable), reason);
        Assert.SkipWhen(path is null, reason);
        return path!;
    }

    private static bool IsRequired(string modeVariable) =>
        Environment.GetEnvironmentVariable(modeVariable) == "required";

    private static string? FindProgram(string name, params string[] extraFolders) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Concat(extraFolders)
            .Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);
}

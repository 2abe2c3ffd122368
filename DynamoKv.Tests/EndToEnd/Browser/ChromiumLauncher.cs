using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Finds and launches the installed Chromium with background networking disabled.</summary>
internal static class ChromiumLauncher
{
    /// <summary>
    /// The environment variable that controls browser tests. By default, they run if a browser is installed.
    /// </summary>
    public const string ModeVariableName = "DYNAMOKV_BROWSER_TESTS";

    /// <summary>The mode in which a missing browser fails the tests.</summary>
    public const string RequiredMode = "required";

    /// <summary>The mode in which browser tests are skipped even if a browser is installed.</summary>
    public const string DisabledMode = "none";

    /// <summary>The default timeout for every action, navigation and expectation.</summary>
    public const float TimeoutMs = 45_000;

    /// <summary>
    /// The timeout for work that takes long on a busy machine: the interpreted static site, experiments, lessons that
    /// play, and real clusters. The longest is a hunt, whose three phases may each take a minute.
    /// </summary>
    public const float LongTimeoutMs = 200_000;

    /// <summary>A name for loopback that the browser does not treat as a secure context, unlike localhost.</summary>
    public const string InsecureHost = "class.test";

    private static readonly string[] ExecutableNames = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

    private static readonly string[] LaunchFlags =
    [
        "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
        "--disable-background-networking", "--disable-component-update", "--disable-sync",
        "--no-proxy-server", $"--host-resolver-rules=MAP {InsecureHost} 127.0.0.1",
    ];

    public static string? ConfiguredMode => Environment.GetEnvironmentVariable(ModeVariableName);

    /// <summary>Returns the first browser on the PATH, or null if none is installed or the mode is "none".</summary>
    public static string? FindExecutable() => ConfiguredMode == DisabledMode ? null
        : (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator)
            .Append("/usr/bin")
            .SelectMany(_ => ExecutableNames, Path.Combine)
            .FirstOrDefault(File.Exists);

    public static Task<IBrowser> LaunchAsync(IPlaywright playwright, string executable)
    {
        Assertions.SetDefaultExpectTimeout(TimeoutMs); // This setting is shared by all tests in the process.
        return playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = executable,
            Args = LaunchFlags,
            Headless = true,
            IgnoreDefaultArgs = ["--hide-scrollbars"], // Classic scrollbars take space, as they do on Windows.
        });
    }

    /// <summary>Restores the executable bit of the Playwright driver, which NuGet packages do not preserve.</summary>
    public static void MakeDriverExecutable()
    {
        var folder = Path.Combine(AppContext.BaseDirectory, ".playwright", "node");
        if (OperatingSystem.IsWindows() || !Directory.Exists(folder))
        {
            return;
        }

        foreach (var driver in Directory.EnumerateFiles(folder, "node", SearchOption.AllDirectories))
        {
            File.SetUnixFileMode(driver, File.GetUnixFileMode(driver) | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute);
        }
    }
}

namespace DynamoKv.Tests.Browser;

/// <summary>
/// Base class for browser tests. A missing browser skips the test, or fails it if a browser is required.
/// </summary>
public abstract class BrowserTest
{
    protected BrowserTest() =>
        Requires.Chromium(GetSkipReason(ChromiumLauncher.ConfiguredMode, ChromiumLauncher.FindExecutable()));

    /// <summary>Returns null if the test can run; otherwise, the reason and whether to fail instead of skip.</summary>
    /// <param name="mode">The value of the DYNAMOKV_BROWSER_TESTS environment variable.</param>
    /// <param name="executable">The path to the browser, or null if none was found.</param>
    internal static (bool IsFailure, string Reason)? GetSkipReason(string? mode, string? executable) => mode switch
    {
        null or "" or ChromiumLauncher.RequiredMode when executable is not null => null,
        null or "" =>
            (false,
                $"This machine has no Chromium. Install the package 'chromium', or set {ChromiumLauncher.ModeVariableName}={ChromiumLauncher.RequiredMode} to make this a failure."),
        ChromiumLauncher.RequiredMode =>
            (true,
                $"{ChromiumLauncher.ModeVariableName} is '{ChromiumLauncher.RequiredMode}' but this machine has no Chromium: install the package 'chromium'."),
        ChromiumLauncher.DisabledMode => (false, $"{ChromiumLauncher.ModeVariableName} is '{ChromiumLauncher.DisabledMode}': no browser is looked for."),
        _ => (true, $"{ChromiumLauncher.ModeVariableName} is '{mode}': set it to '{ChromiumLauncher.RequiredMode}' or '{ChromiumLauncher.DisabledMode}', or leave it out."),
    };
}

namespace DynamoKv.Tests.Browser;

/// <summary>
/// The base of every test in a browser. Without a browser it skips the test, or fails it where one is required.
/// </summary>
[Slow]
public abstract class BrowserTest
{
    /// <summary>Lets the test begin only if there is a browser for it.</summary>
    protected BrowserTest()
    {
        if (ObstacleTo(Chromium.Wish, Chromium.Find()) is var (isFailure, reason))
        {
            Assert.False(isFailure, reason);
            Assert.Skip(reason);
        }
    }

    /// <summary>Why a browser test does not run, and whether that is a failure; null when it runs.</summary>
    /// <param name="wish">The value of the switch.</param>
    /// <param name="executable">The browser that was found.</param>
    internal static (bool IsFailure, string Reason)? ObstacleTo(string? wish, string? executable) => wish switch
    {
        null or "" or Chromium.Required when executable is not null => null,
        null or "" => (false, $"This machine has no Chromium. Install the package 'chromium', or set {Chromium.Switch}={Chromium.Required} to make this a failure."),
        Chromium.Required => (true, $"{Chromium.Switch} is '{Chromium.Required}' but this machine has no Chromium: install the package 'chromium'."),
        Chromium.None => (false, $"{Chromium.Switch} is '{Chromium.None}': no browser is looked for."),
        _ => (true, $"{Chromium.Switch} is '{wish}': set it to '{Chromium.Required}' or '{Chromium.None}', or leave it out."),
    };
}

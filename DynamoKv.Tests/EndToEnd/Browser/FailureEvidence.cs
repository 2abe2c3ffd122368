using System.Runtime.ExceptionServices;
using Microsoft.Playwright;
using Xunit.Sdk;

namespace DynamoKv.Tests.Browser;

/// <summary>Saves screenshots and the server's log if the current test fails.</summary>
/// <remarks>
/// A test disposes its pages before xunit knows the result, so this class watches for exceptions as they are thrown.
/// </remarks>
internal sealed class FailureEvidence : IDisposable
{
    private const int MaxNameLength = 120;
    private const float ScreenshotTimeoutMs = 15_000;

    private static readonly AsyncLocal<bool> IsFailureExpected = new();
    private static int _savedCount;

    private readonly string? _testId = TestContext.Current.Test?.UniqueID;
    private readonly string _testName = TestContext.Current.Test?.TestDisplayName ?? "fixture";
    private Exception? _failure;

    public FailureEvidence() => AppDomain.CurrentDomain.FirstChanceException += RecordFailure;

    public string Folder { get; set; } = Repository.GetPath("artifacts/ci/browser-failures");

    /// <summary>Returns false if the action throws the specified exception, which is then not a failure.</summary>
    public static async Task<bool> TryAsync<TException>(Func<Task> action)
        where TException : Exception
    {
        IsFailureExpected.Value = true; // The caller's value is restored when this method returns.
        try
        {
            await action();
            return true;
        }
        catch (TException)
        {
            return false;
        }
    }

    public async Task SaveIfFailedAsync(IBrowserContext context, Func<string> readLog)
    {
        if (_failure is not { } failure)
        {
            return;
        }

        var name = string.Concat(_testName.Replace("DynamoKv.Tests.Browser.", "", StringComparison.Ordinal)
            .Take(MaxNameLength).Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));
        var path = Path.Combine(Folder, $"{name}-{Interlocked.Increment(ref _savedCount)}");
        Directory.CreateDirectory(Folder);
        await File.WriteAllTextAsync($"{path}.log", $"{_testName}\n{failure}\n\n{readLog()}\n", CancellationToken.None);
        foreach (var (index, page) in context.Pages.ToArray().Index())
        {
            try
            {
                await page.ScreenshotAsync(new() { Path = $"{path}-tab-{index + 1}.png", Timeout = ScreenshotTimeoutMs });
            }
            catch (Exception exception) when (exception is PlaywrightException or TimeoutException)
            {
                // This exception must not replace the test's own failure.
                TestContext.Current.TestOutputHelper?.WriteLine($"The screenshot failed: {exception.Message}");
            }
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"The screenshots and the server's log are in {path}*");
    }

    /// <inheritdoc/>
    public void Dispose() => AppDomain.CurrentDomain.FirstChanceException -= RecordFailure;

    private void RecordFailure(object? sender, FirstChanceExceptionEventArgs args)
    {
        if (args.Exception is PlaywrightException or TimeoutException or XunitException
            && !IsFailureExpected.Value && TestContext.Current.Test?.UniqueID == _testId)
        {
            _failure = args.Exception;
        }
    }
}

using Bunit;
using MudBlazor.Services;

namespace Shopping.Tests;

/// <summary>Adds what the application's components need to a simulated browser.</summary>
internal static class BrowserSetup
{
    public static BunitContext WithMudBlazor(this BunitContext browser)
    {
        browser.Services.AddMudServices();
        browser.JSInterop.Mode = JSRuntimeMode.Loose;
        return browser;
    }
}

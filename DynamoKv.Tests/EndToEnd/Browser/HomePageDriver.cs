using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Locates and operates the elements of the start page and the Lab by their ARIA roles and labels.</summary>
internal static partial class HomePageDriver
{
    public static ILocator GetRing(IPage page) => page.GetByLabel(RingLabelRegex());

    public static ILocator GetPanel(IPage page, string title) =>
        page.GetByRole(AriaRole.Region, new PageGetByRoleOptions { Name = title, Exact = true });

    /// <summary>Locates the list of captions, which is ordered newest first.</summary>
    public static ILocator GetCaptions(IPage page) => page.GetByRole(AriaRole.Log);

    public static ILocator GetCaptionsContaining(IPage page, string text) => GetCaptions(page).GetByText(text);

    /// <summary>Locates a node in the node list, optionally requiring a specific state.</summary>
    public static ILocator GetNodeRow(IPage page, string node, string state = "") =>
        GetPanel(page, "Nodes").GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { NameRegex = new Regex($"^Node {node}: {state}") });

    public static ILocator GetPlaybackButton(IPage page, string name) => GetButton(GetPanel(page, PlaybackText.Title), name);

    /// <summary>Locates a button by its exact name.</summary>
    public static ILocator GetButton(ILocator panel, string name) =>
        panel.GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { Name = name, Exact = true });

    /// <summary>Goes from the start page to the Lab's list of events, and waits for the first caption.</summary>
    public static async Task ContinueInLabAsync(IPage page)
    {
        await WaitUntilLoadedAsync(page);
        await page.Locator(".start-foot a, .start-lab").ClickAsync();
        await LabPageDriver.WaitUntilReadyAsync(page);
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabEvents);
        await Expect(GetCaptions(page).GetByRole(AriaRole.Listitem).First).ToBeVisibleAsync();
    }

    /// <summary>Waits until the ring is visible and keyboard shortcuts are active.</summary>
    public static async Task WaitUntilLoadedAsync(IPage page)
    {
        await Expect(GetRing(page)).ToBeVisibleAsync();
        await page.WaitUntilReadyAsync();
    }

    /// <summary>Goes from the start page to the Lab, and opens a new private run.</summary>
    public static async Task OpenPrivateRunAsync(IPage page)
    {
        await ContinueInLabAsync(page);
        await page.Locator("[aria-controls=lab-more]").PressAsync("Enter");
        await GetButton(page.Locator("#lab-more"), LabText.StartNewRun).PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(new Regex("/lab/run-"));
        // The URL changes before the new run is rendered.
        await Expect(page.GetByRole(AriaRole.Status).GetByText(new Regex("^run-"))).ToBeVisibleAsync();
        await WaitUntilLoadedAsync(page);
    }

    /// <summary>Pauses playback and returns the current event number.</summary>
    public static async Task<long> PauseAsync(IPage page)
    {
        await GetPlaybackButton(page, "Pause").ClickAsync();
        await Expect(GetPlaybackButton(page, "Play")).ToBeVisibleAsync();
        return await GetCurrentEventAsync(page);
    }

    /// <summary>Returns the number of the event that the page shows.</summary>
    public static async Task<long> GetCurrentEventAsync(IPage page)
    {
        var text = await GetPanel(page, PlaybackText.Title).GetByText(EventPositionRegex()).InnerTextAsync();
        return long.Parse(EventPositionRegex().Match(text).Groups[1].Value, CultureInfo.InvariantCulture);
    }

    /// <summary>Waits until the page shows the specified event.</summary>
    public static Task ExpectEventAsync(IPage page, long number, float? timeoutMs = null) =>
        Expect(GetPanel(page, PlaybackText.Title).GetByText(EventPositionRegex()))
            .ToContainTextAsync($"event {number} of", new() { Timeout = timeoutMs });

    /// <summary>Waits until the page no longer shows the specified event.</summary>
    public static Task ExpectOtherEventAsync(IPage page, long number) =>
        Expect(GetPanel(page, PlaybackText.Title).GetByText(EventPositionRegex())).Not.ToContainTextAsync($"event {number} of");

    /// <summary>Writes a value with the request form.</summary>
    public static async Task PutAsync(IPage page, string key, string value)
    {
        var form = GetPanel(page, RequestText.Title);
        await form.GetByLabel("Key", new LocatorGetByLabelOptions { Exact = true }).FillAsync(key);
        await form.GetByLabel("Value", new LocatorGetByLabelOptions { Exact = true }).FillAsync(value);
        await GetButton(form, "Put").ClickAsync();
    }

    [GeneratedRegex("^(Ring|Cluster) with 5 nodes")]
    private static partial Regex RingLabelRegex();

    [GeneratedRegex("event ([0-9]+) of ([0-9]+)")]
    private static partial Regex EventPositionRegex();
}

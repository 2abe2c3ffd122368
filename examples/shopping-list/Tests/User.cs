using Bunit;
using DynamoKv.Bunit;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;
using MudBlazor.Services;
using Shopping.Components;
using Xunit;

namespace Shopping.Tests;

/// <summary>Uses the list in a browser. Each action returns when the spinner has gone.</summary>
internal sealed class User(
    SimulatedWorld world,
    IRenderedComponent<ShoppingList> page,
    IRenderedComponent<MudPopoverProvider> popovers,
    IRenderedComponent<MudDialogProvider> dialogs,
    IRenderedComponent<MudSnackbarProvider> snackbars)
{
    public IRenderedComponent<ShoppingList> Page => page;

    public IRenderedComponent<MudSnackbarProvider> Snackbars => snackbars;

    public string[] Items => [.. page.FindAll("li").Select(item => item.TextContent.Trim())];

    public bool SeesSpinner => page.FindAll("[role=progressbar]").Count > 0;

    public bool SeesNotice => page.FindAll("[role=alert], [role=status]").Count > 0;

    public static async Task<User> OpenAsync(
        SimulatedWorld world, string name, Func<IDynamoKvClient, IListStore>? createStore = null)
    {
        var browser = world.Browser(name);
        browser.Services.AddMudServices();
        browser.JSInterop.Mode = JSRuntimeMode.Loose;
        var store = createStore?.Invoke(browser.Services.GetRequiredService<IDynamoKvClient>());
        var popovers = browser.Render<MudPopoverProvider>();
        var page = browser.Render<ShoppingList>(parameters => parameters.Add(list => list.Store, store));
        var user = new User(
            world, page, popovers, browser.Render<MudDialogProvider>(), browser.Render<MudSnackbarProvider>());
        await user.WaitAsync();
        return user;
    }

    public Task AddAsync(string item)
    {
        page.Find("input").Change(item);
        page.Find("form").Submit();
        return WaitAsync();
    }

    public Task RemoveAsync(string item) => ClickAsync($"[aria-label='Remove {item}']");

    public Task RefreshAsync() => ClickAsync("#refresh");

    public async Task SelectListAsync(string list)
    {
        page.Find(".mud-select .mud-input-control").MouseDown();
        await ChooseAsync(popovers, ".mud-list-item", list);
    }

    public async Task ClearAsync(string answer)
    {
        page.Find("#clear").Click();
        await ChooseAsync(dialogs, ".mud-dialog button", answer);
        await world.WaitForAssertionAsync(() => Assert.Empty(dialogs.FindAll(".mud-dialog")));
    }

    private async Task ChooseAsync(IRenderedComponent<IComponent> provider, string selector, string text)
    {
        await world.WaitForAssertionAsync(() => provider.Find(selector));
        provider.FindAll(selector).Single(option => option.TextContent.Trim() == text).Click();
        await world.DelayAsync(TimeSpan.FromMilliseconds(1)); // The choice reaches the page asynchronously.
        await WaitAsync();
    }

    private Task ClickAsync(string selector)
    {
        page.Find(selector).Click();
        return WaitAsync();
    }

    private Task WaitAsync() => world.WaitForAssertionAsync(() => Assert.False(SeesSpinner));
}

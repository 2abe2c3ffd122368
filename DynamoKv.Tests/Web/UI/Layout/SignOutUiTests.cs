// Tests how pages present signing in and signing out.
using Bunit;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Layout;

public sealed class SignOutUiTests : ComponentTestBase
{
    [Fact]
    public void The_layout_shows_a_sign_out_button_to_a_signed_in_user()
    {
        Visitor.Scopes = AccessScope.Read;
        var layout = BunitContext.Render<MainLayout>();

        var form = layout.WaitForElement("form[action='/sign-out']");

        Assert.Equal("post", form.GetAttribute("method"));
        Assert.Equal("Sign out", form.QuerySelector("button[type=submit]")!.GetAttribute("aria-label"));
    }

    [Fact]
    public void The_layout_has_no_sign_out_button_when_authentication_is_off()
    {
        var layout = BunitContext.Render<MainLayout>();
        layout.WaitForElement("main#content");

        Assert.Empty(layout.FindAll("form"));
    }

    [Fact]
    public async Task Signing_out_elsewhere_hides_the_page_content_and_erases_the_drafts()
    {
        var drafts = BunitContext.JSInterop.SetupModule("./js/drafts.js");
        drafts.Mode = JSRuntimeMode.Loose;
        using var signIn = new CancellationTokenSource();
        Visitor.SignOutToken = signIn.Token;
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=ring");
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".lab");

        await signIn.CancelAsync();

        page.WaitForAssertion(() => Assert.Contains("You are signed out", page.Find("h1").TextContent, StringComparison.Ordinal));
        Assert.Empty(page.FindAll(".lab"));
        var link = page.Find(".notice a");
        Assert.Equal("/sign-in?return=%2Flab%2Fmain%3Fv%3Dring", link.GetAttribute("href"));
        Assert.Equal("_top", link.GetAttribute("target"));
        page.WaitForAssertion(() => drafts.VerifyInvoke("clear"));
    }
}

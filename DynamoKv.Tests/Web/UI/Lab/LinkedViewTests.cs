using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that a Lab link reproduces the choices that a view has made.</summary>
public sealed class LinkedViewTests : LabTestBase
{
    [Slow]
    [Fact]
    public async Task A_link_keeps_the_token_preview()
    {
        Open("/lab/main?v=ring");
        Page.Interact(page => page.Find(".drawer-button").Click());
        Page.Interact(page => page.Find(".ring-places input").Change("40"));

        await ReloadAsync();

        Assert.Equal([TextTemplate.Format(RingText.Preview, 40, 8)], Read(".ring-preview"));
    }

    [Fact]
    public void A_link_cannot_preview_more_tokens_than_the_slider()
    {
        Open("/lab/main?v=ring&sel=tokens:2000000000");

        Assert.Equal([TextTemplate.Format(RingText.Preview, RingMember.DefaultTokens, 8)], Read(".ring-preview"));
    }

    [Fact]
    public void A_link_names_the_compared_trees_after_a_crash_that_is_not_drawn_yet()
    {
        Open("/lab/main?v=merkle&k=unused");
        var run = Workspace.Run;
        var first = run.Session.Ring.PreferenceListOf(run.Selection.Key!.Value, 3)[0];
        Assert.Null(run.GetTreesForLink());

        Page.Interact(_ =>
        {
            run.Session.Controls!.Apply(new CrashAction(first, CrashLoss.Memory));
            run.Session.Controls.AdvanceTo(
                run.Session.Now + TimeSpan.FromSeconds(1), TestContext.Current.CancellationToken);
            run.Viewer.Seek(run.Session.LastEvent);
            run.Refresh();

            Assert.Equal(first, run.GetTreesForLink()?.Left);
        });
    }

    private async Task ReloadAsync()
    {
        var address = BunitContext.Services.GetRequiredService<NavigationManager>().Uri;
        await BunitContext.DisposeComponentsAsync();
        Open(address);
    }
}

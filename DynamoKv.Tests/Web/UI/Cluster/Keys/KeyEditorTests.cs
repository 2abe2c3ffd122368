// Tests editing a key of a simulated cluster, and the replicas beside the editor.
using Bunit;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Cluster.Keys;
using DynamoKv.Web.UI.Player.Health;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Cluster.Keys;

public sealed class KeyEditorTests : ComponentTestBase
{
    private static readonly Key Note = Key.Of("note");
    private static readonly WriteContent ExpiringJson =
        new("""{"a":"<b>"}"""u8.ToArray(), "application/json") { TimeToLive = TimeSpan.FromHours(1) };

    private ImmutableArray<Sibling> Stored =>
        Harness.Main.Current.Head.Nodes[Harness.Main.Ring.PreferenceListOf(Note, 1)[0]].Rows[Note].Siblings;

    [Slow]
    [Fact]
    public void Saving_resolves_siblings_with_the_type_and_expiration_of_the_selected_one()
    {
        WriteSibling(ExpiringJson);
        var expiresAt = Stored[0].ExpiresAt!.Value;
        WriteSibling(WriteContent.Text("later"));
        WriteSibling(WriteContent.Text("expired") with { TimeToLive = TimeSpan.FromMilliseconds(1) });
        var page = Open(Harness.Main);
        Assert.Equal(3, page.FindAll(".sibling-choices button").Count);
        Assert.Empty(page.FindAll("b"));

        page.Interact(it => it.Find(".sibling-choices [aria-pressed=false]:not([disabled])").Click());
        page.Interact(it => it.Find("#key-value").Input("[2]"));
        Submit(page, "#key-save", KeyText.Saved);

        var saved = Assert.Single(Stored);
        Assert.Equal(("[2]", "application/json"), (saved.ValueAsText(), saved.ContentType));
        Assert.InRange((saved.ExpiresAt!.Value - expiresAt).TotalSeconds, 0, 1);
    }

    [Slow]
    [Fact]
    public void A_write_during_an_edit_becomes_a_sibling_and_survives_a_double_click()
    {
        var page = Open(Harness.Main);
        page.Interact(it => it.Find("#key-value").Input("mine"));
        WriteSibling(WriteContent.Text("theirs"));
        page.WaitForElement(".changed-note");

        Submit(page, "#key-save", KeyText.Saved);
        Submit(page, "#key-save", KeyText.Saved);

        Assert.Equal(["mine", "theirs"], Stored.Select(version => version.ValueAsText()).Order());
    }

    [Slow]
    [Fact]
    public void An_untouched_editor_follows_the_key_and_deletes_it_after_a_confirmation()
    {
        var page = Open(Harness.Main);
        WriteSibling(WriteContent.Text("milk"));
        page.WaitForAssertion(() => Assert.Equal("milk", page.Find("#key-value").GetAttribute("value")));

        page.Interact(it => it.Find("[aria-label='Delete note']").Click());
        Assert.Equal("Delete note?", page.Find(".sure > span").TextContent);
        Submit(page, ".sure button", KeyText.Deleted);

        Assert.True(Assert.Single(Stored).IsTombstone);
    }

    [Fact]
    public void A_reader_sees_the_value_but_cannot_change_it()
    {
        WriteSibling(ExpiringJson);
        Visitor.Scopes = AccessScope.Read;
        var page = Open(Harness.Main);

        Assert.Equal("{\n  \"a\": \"<b>\"\n}", page.Find("#key-value").GetAttribute("value"));
        Assert.Equal(2, page.FindAll(".value-actions button[disabled][title*='required scope: write']").Count);
    }

    [Fact]
    public void A_shared_counter_cannot_be_overwritten()
    {
        WriteSibling(new WriteContent("""{"type":"pn-counter/1"}"""u8.ToArray(), "application/json"));

        Assert.Equal(KeyText.MergeableValue, Open(Harness.Main).Find("#key-save[disabled]").GetAttribute("title"));
    }

    [Slow]
    [Fact]
    public void A_crashed_replica_is_stale_and_has_the_state_that_the_overview_shows()
    {
        var cluster = StartCluster(5);
        var replicas = cluster.ReplicasOf(Note.Text);
        cluster.Put(Note.Text, "old", replicas[0]);
        cluster.Crash(replicas[2]);
        cluster.Put(Note.Text, "new", replicas[0]);
        var overview = DashboardNode.List(cluster.Session, cluster.Session.Current.Head)
            .Single(node => node.View.Id.Value == replicas[2]);

        var page = Open(cluster.Session);

        Assert.Equal(
            ["✓ Current", "✓ Current", "▲ Stale", $"Hint for {replicas[2]}"],
            page.FindAll(".copy-state").Select(state => state.TextContent.Trim()));
        Assert.Equal("old", Assert.Single(page.FindAll(".replicas .is-stale")).TextContent);
        Assert.Equal(
            $"Node is {overview.Health.Words}", page.Find($"[data-node={replicas[2]}] .node-health").TextContent);
    }

    [Fact]
    public void Discarding_an_edit_also_discards_its_error_and_moves_the_focus()
    {
        var page = Open(Harness.Main);
        page.Interact(it => it.Find("#key-expires").Change("AfterSeconds"));
        page.Interact(it => it.Find("#key-seconds").Input("soon"));
        page.Interact(it => it.Find("#key-save").Click());
        page.WaitForAssertion(() => Assert.NotEmpty(page.Find(".write-result").TextContent));

        page.Interact(it => it.Find("#key-discard").Click());

        page.WaitForAssertion(() => Assert.Empty(page.Find(".write-result").TextContent));
        page.WaitForAssertion(() => BunitContext.JSInterop.VerifyFocusAsyncInvoke());
    }

    [Fact]
    public void An_unsaved_edit_survives_a_look_at_another_key_and_replaces_only_what_it_saw()
    {
        WriteSibling(WriteContent.Text("old"));
        var page = Open(Harness.Main);
        page.Interact(it => it.Find("#key-value").Input("mine"));

        Select(Key.Of("other"), expected: "");
        WriteSibling(WriteContent.Text("theirs"));
        Select(Note, expected: "mine");
        Submit(page, "#key-save", KeyText.Saved);

        Assert.Equal(["mine", "theirs"], Stored.Select(one => one.ValueAsText()).Order(StringComparer.Ordinal));
        Assert.Empty(page.FindAll("#key-discard"));

        void Select(Key key, string expected)
        {
            BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(KeyLinks.GetUrl(Harness.Main, key));
            page.Render();
            page.WaitForAssertion(() => Assert.Equal(expected, page.Find("#key-value").GetAttribute("value") ?? ""));
        }
    }

    [Slow]
    [Theory]
    [InlineData(false, "mine")]
    [InlineData(true, "mine theirs")]
    public async Task An_unsaved_edit_survives_a_reload_and_replaces_only_what_it_saw(bool isChanged, string expected)
    {
        WriteSibling(WriteContent.Text("old"));
        var (drafts, textKey) = await LeaveDraftAsync("mine");
        if (isChanged)
        {
            WriteSibling(WriteContent.Text("theirs"));
        }

        var page = Open(Harness.Main);
        page.WaitForAssertion(() => Assert.Equal("mine", page.Find("#key-value").GetAttribute("value")));
        Assert.Equal(KeyText.Restored, page.Find(".restored-note").TextContent);
        Submit(page, "#key-save", KeyText.Saved);

        Assert.Equal(expected, string.Join(' ', Stored.Select(one => one.ValueAsText()).Order(StringComparer.Ordinal)));
        Assert.Contains(drafts.Invocations["remove"], call => Equals(call.Arguments[0], textKey));
        Assert.Empty(page.FindAll(".restored-note"));
    }

    [Slow]
    [Fact]
    public async Task A_restored_edit_keeps_the_attributes_of_a_version_that_another_client_replaced()
    {
        WriteSibling(WriteContent.Text("\uFEFFa\r\nb") with { TimeToLive = TimeSpan.FromHours(1), Metadata = "kept" });
        var expiresAt = Stored[0].ExpiresAt!.Value;
        await LeaveDraftAsync("a\nmine");
        Overwrite(WriteContent.Text("theirs"));

        var page = Open(Harness.Main);
        page.WaitForElement(".restored-note");
        Submit(page, "#key-save", KeyText.Saved);

        var saved = Assert.Single(Stored, version => version.ValueAsText() != "theirs");
        Assert.Equal(("\uFEFFa\r\nmine", "kept", 2), (saved.ValueAsText(), saved.Metadata, Stored.Length));
        Assert.InRange((saved.ExpiresAt!.Value - expiresAt).TotalSeconds, 0, 1);
    }

    [Slow]
    [Fact]
    public async Task A_restored_edit_of_a_value_that_has_expired_does_not_become_permanent()
    {
        WriteSibling(WriteContent.Text("old") with { TimeToLive = TimeSpan.FromSeconds(5) });
        await LeaveDraftAsync("mine");
        Overwrite(WriteContent.Text("theirs"));

        var page = Open(Harness.Main);
        page.WaitForElement(".restored-note");
        AdvanceTicks(60);

        Submit(page, "#key-save", KeyText.AlreadyExpired);
    }

    [Slow]
    [Fact]
    public async Task An_edit_without_text_is_not_restored_as_an_empty_value_after_its_version_was_replaced()
    {
        WriteSibling(WriteContent.Text("old"));
        var (drafts, _) = await LeaveDraftAsync(text: null);
        Overwrite(WriteContent.Text("theirs"));

        var page = Open(Harness.Main);

        page.WaitForAssertion(() => Assert.NotEmpty(drafts.Invocations["remove"]));
        Assert.Equal("theirs", page.Find("#key-value").GetAttribute("value"));
    }

    /// <summary>Edits the text, or only the type, and closes the page. The browser keeps the draft.</summary>
    private async Task<(BunitJSModuleInterop Drafts, string? TextKey)> LeaveDraftAsync(string? text)
    {
        var drafts = BunitContext.JSInterop.SetupModule("./js/drafts.js");
        drafts.Mode = JSRuntimeMode.Loose;
        var page = Open(Harness.Main);
        page.Interact(it => it.Find(text is null ? "#key-type" : "#key-value").Input(text ?? "text/csv"));
        var fields = drafts.VerifyInvoke("write").Arguments;
        var textKey = page.Find("#key-value").GetAttribute("data-draft-key");
        drafts.Setup<string?>("read", call => Equals(call.Arguments[0], fields[0])).SetResult((string?)fields[1]);
        drafts.Setup<string?>("read", call => Equals(call.Arguments[0], textKey)).SetResult(text);
        await BunitContext.DisposeComponentsAsync();
        return (drafts, textKey);
    }

    private IRenderedComponent<KeysPage> Open(IRunInfo run)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(KeyLinks.GetUrl(run, Note));
        return BunitContext.Render<KeysPage>();
    }

    private void WriteSibling(WriteContent content) => Write(content, VectorClock.Empty);

    private void Overwrite(WriteContent content) => Write(content, SiblingSet.Of(Stored).Context);

    private void Write(WriteContent content, VectorClock seen)
    {
        var context = new CausalContext(seen, null);
        _ = Harness.SubmitAsync(new ClientRequest.Put(default, Note, RequestOptions.None, content, context, false));
        AdvanceTicks(10);
    }

    private void Submit(IRenderedComponent<KeysPage> page, string button, string result)
    {
        page.Interact(it => it.Find(button).Click());
        AdvanceTicks(10);
        page.WaitForAssertion(() => Assert.Equal(result, page.Find(".write-result").TextContent));
    }
}

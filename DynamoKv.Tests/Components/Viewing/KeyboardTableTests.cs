// The table of keys is whole, and the browser and the help have nothing else.
using Bunit;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Settings;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Components.Viewing;

namespace DynamoKv.Tests.Components.Viewing;

public sealed class KeyboardTableTests : ComponentBench
{
    [Fact]
    public void Everything_that_a_key_can_do_stands_in_the_table_once() =>
        Assert.Equal(Enum.GetValues<KeyboardAct>(), KeyboardTable.All.Select(line => line.Act).Order());

    [Fact]
    public void No_key_does_two_things_and_each_is_named_as_a_browser_names_it()
    {
        var keys = KeyboardTable.All.SelectMany(line => line.Keys).ToArray();
        Assert.Equal(keys.Distinct(), keys);
        Assert.All(keys, key => Assert.Matches("^([^A-Z]|Home|End|Escape|(Shift[+])?Arrow(Left|Right)|Shift[+][1-8])$", key));
        Assert.All(KeyboardTable.All, line => Assert.All(line.Keys, key => Assert.Equal(line.Act, KeyboardMap.Standard.Find(key))));
        Assert.Null(KeyboardMap.Standard.Find("q"));
    }

    [Fact]
    public void The_help_lists_the_table_and_nothing_else()
    {
        var help = Page.Render<KeyList>();
        Assert.Equal(KeyboardTable.All.Select(line => line.Meaning), help.FindAll("dd").Select(meaning => meaning.TextContent));
        Assert.Equal(
            ["Space", ".", "←", "→", "⇧ ←", "⇧ →", "Home", "End", "[", "]"], help.FindAll("kbd").Take(10).Select(key => key.TextContent));
    }

    [Fact]
    public void The_help_and_the_browser_get_the_keys_that_somebody_has_chosen()
    {
        var chosen = KeyboardMap.Standard.With(KeyboardAct.Crash, "q");
        var help = Page.Render<KeyList>(with => with.AddCascadingValue(chosen));
        Assert.Equal("Q", help.FindAll("div").Single(line => line.TextContent.Contains("Crash or restart", StringComparison.Ordinal)).QuerySelector("kbd")!.TextContent);

        var module = Page.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        Page.Render<Play>(with => with.AddCascadingValue(chosen));
        var told = Assert.IsType<string[]>(Assert.Single(module.Invocations["listen"]).Arguments[1]);
        Assert.Contains("q", told);
        Assert.DoesNotContain("k", told);
    }

    [Fact]
    public void The_help_of_somebody_who_has_switched_letters_off_tells_what_is_left_and_why()
    {
        var help = Page.Render<KeyList>(with => with.AddCascadingValue(new ViewSettings { HasLetterKeys = false }.KeysInForce));

        Assert.Equal(["Space", "←", "→", "⇧ ←", "⇧ →", "Home", "End", "Esc"], help.FindAll("kbd").Select(key => key.TextContent));
        Assert.Contains(HelpText.LettersOff, help.Find("p").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_browser_listens_for_the_keys_of_the_table()
    {
        var module = Page.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        Page.Render<Play>();
        var told = Assert.IsType<string[]>(Assert.Single(module.Invocations["listen"]).Arguments[1]);
        Assert.Equal(KeyboardTable.All.SelectMany(line => line.Keys), told);
    }
}

// The keys that somebody has chosen: one letter or sign each, and none does two things.
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Components.Viewing;

namespace DynamoKv.Tests.Components.Viewing;

public sealed class KeyboardMapTests
{
    [Fact]
    public void A_key_that_was_chosen_does_it_and_the_one_before_does_nothing()
    {
        var keys = KeyboardMap.Standard.With(KeyboardAct.Crash, "q");
        Assert.Equal(KeyboardAct.Crash, keys.Find("q"));
        Assert.Null(keys.Find("k"));
        Assert.Equal("Q", keys.PrintedOf(KeyboardAct.Crash));
        Assert.Equal(KeyboardMap.Standard, keys.With(KeyboardAct.Crash, "k"));
    }

    [Fact]
    public void Two_keys_change_places_by_way_of_a_third()
    {
        var keys = KeyboardMap.Standard.With(KeyboardAct.Put, "q").With(KeyboardAct.Get, "w").With(KeyboardAct.Put, "g");
        Assert.Equal((KeyboardAct.Put, KeyboardAct.Get), (keys.Find("g"), keys.Find("w")));
        Assert.Equal(keys, KeyboardMap.Of(keys.Changed));
    }

    [Theory]
    [InlineData(KeyboardAct.Crash, "p")]
    [InlineData(KeyboardAct.Crash, ".")]
    [InlineData(KeyboardAct.Crash, "3")]
    [InlineData(KeyboardAct.Crash, " ")]
    [InlineData(KeyboardAct.Crash, "K")]
    [InlineData(KeyboardAct.Crash, "qq")]
    [InlineData(KeyboardAct.Escape, "q")]
    [InlineData(KeyboardAct.ShowView, "q")]
    [InlineData(KeyboardAct.PlayPause, "q")]
    public void What_cannot_be_is_refused(KeyboardAct act, string key) =>
        Assert.Throws<ArgumentException>(() => KeyboardMap.Standard.With(act, key));

    [Fact]
    public void A_key_that_is_taken_says_by_what()
    {
        Assert.Equal(KeyboardAct.Partition, KeyboardMap.Standard.TakenBy("p", KeyboardAct.Crash)!.Act);
        Assert.Null(KeyboardMap.Standard.TakenBy("k", KeyboardAct.Crash));
        Assert.Null(KeyboardMap.Standard.TakenBy("q", KeyboardAct.Crash));
    }

    [Fact]
    public void Letters_that_are_switched_off_are_told_nowhere()
    {
        var off = KeyboardMap.Standard.With(KeyboardAct.Crash, "q").WithLetters(areOn: false);

        Assert.Equal("Copy link (C)", KeyboardMap.Standard.Hinted("Copy link", KeyboardAct.CopyLink));
        Assert.Equal("Copy link", off.Hinted("Copy link", KeyboardAct.CopyLink));
        Assert.Equal(TextTemplate.Fill(HelpText.WithTableKey, "A ring.", "T"), KeyboardMap.Standard.Named("A ring."));
        Assert.Equal("A ring.", off.Named("A ring."));
        Assert.Equal("Play (Space)", off.Hinted("Play", KeyboardAct.PlayPause)); // that always works
        Assert.Equal("Q", off.WithLetters(areOn: true).PrintedOf(KeyboardAct.Crash)); // and what was chosen is not forgotten
    }
}

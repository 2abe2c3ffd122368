// Tests the links that contain an experiment's scenario text.
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Tests.Sessions.Links;

public sealed class ExperimentLinkTests
{
    private const string Text = "dynamokv: 1\n# Größe & <b>\nname: shared\nrepeat: 10\n";

    private static string Parameter => ExperimentLink.Create(Text)!.Split("experiments/new?file=")[1];

    [Fact]
    public void Link_keeps_the_exact_text() => Assert.Equal(Text, ExperimentLink.Read(Parameter));

    [Fact]
    public void Link_is_not_mistaken_for_a_run()
    {
        Assert.Equal(RunRecipe.Default, RunLink.Parse(ExperimentLink.Create(Text)!).Recipe);
        Assert.Equal(Parameter, RunLink.Parse($"lab/main?file={Parameter}").Recipe.Text);
    }

    [Fact]
    public void Every_truncated_link_is_rejected() => Assert.All(
        Enumerable.Range(0, Parameter.Length),
        length => Assert.Throws<InvalidDataException>(() => ExperimentLink.Read(Parameter[..length])));

    [Fact]
    [Limit("Experiment in a link")]
    public void Long_text_has_no_link()
    {
        var repetitive = new string('#', 500_001);

        Assert.Null(ExperimentLink.Create(string.Join(' ', Enumerable.Range(0, 5_000))));
        Assert.Null(ExperimentLink.Create(repetitive));
        Assert.Throws<InvalidDataException>(() => ExperimentLink.Read(UrlTextCodec.Encode(repetitive)));
    }
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that the fields of the experiment form accept values as the form displays them.</summary>
public sealed class SettingNotationTests
{
    private readonly ExperimentDraft _draft = new(new ScenarioDraft(NewExperiment.Text), () => { });

    [Fact]
    public void Every_field_accepts_what_it_displays_even_if_the_menu_does_not_offer_the_value()
    {
        var file = FaultTemplates.All.Aggregate(_draft.File, (all, template) => template.AddTo(all));
        var settings = ExperimentSettings.GetComparable(file)
            .Concat([ExperimentSettings.Duration, ExperimentSettings.SiteLatency])
            .Concat(file.Faults.SelectMany(fault => FaultSettings.GetFields(fault, file)))
            .Concat(file.Faults.SelectMany(FaultSettings.GetTimes));

        ProblemAssert.None(
            from setting in settings
            where setting.AcceptsOther
            from option in setting.Options.Append(setting.Default)
            from value in new[] { option, option.Replace('5', '7').Replace("10", "4300", StringComparison.Ordinal) }
            from shown in new[] { setting.Format(value), setting.GetLineName(value) }
            where value.Length > 0 || shown == setting.Format(value)
            let parsed = SettingNotation.Parse(setting, shown)
            where setting.Format(parsed) != setting.Format(value) || (parsed.Contains(' ') && parsed[0] != '{')
            select $"{setting.Path}: '{shown}' is read as '{parsed}' instead of '{value}'");
    }

    [Theory]
    [InlineData("network.latency", "20 ms", "20ms")]
    [InlineData("network.latency", "20 ms, constant", "20ms")]
    [InlineData("network.latency", "20ms, Variable", "{ dist: exponential, mean: 20ms }")]
    [InlineData("network.latency", "{ dist: exponential, mean: 20 ms }", "{ dist: exponential, mean: 20ms }")]
    [InlineData("network.loss", "2.5 %", "0.025")]
    [InlineData("workload.rate.open", "1,200 per second", "1200/s")]
    [InlineData("workload.keys.count", "25,000", "25000")]
    [InlineData("workload.retry.budget", "20% budget", "0.2")]
    [InlineData("cluster.hedge_after", "Hedge 20 ms", "20ms")]
    [InlineData("cluster.hedge_after", "Only R", "never")]
    [InlineData("until", "45 s", "45s")]
    [InlineData("until", "45", "45s")]
    [InlineData("network.latency", "1,500", "1500ms")]
    [InlineData("network.loss", "1", "0.01")]
    [InlineData("network.loss", "0.3", "0.3")]
    [InlineData("cluster.hedge_after", "20", "20ms")]
    public void A_typed_value_takes_effect(string path, string typed, string expected)
    {
        var setting = ExperimentSettings.Find(_draft.File, path);

        Assert.Null(_draft.Set(setting, typed));

        Assert.Equal(expected, _draft.Get(setting));
    }

    [Theory]
    [InlineData("workload.keys.count", "1,5")]
    [InlineData("network.latency", "0,500 ms")]
    [InlineData("network.latency", "20 ms, sometimes")]
    [InlineData("workload.rate.open", "60 per minute")]
    public void Other_words_and_decimal_commas_are_refused(string path, string typed) =>
        Assert.NotNull(_draft.Set(ExperimentSettings.Find(_draft.File, path), typed));

    [Theory]
    [InlineData("99.9", "50", 0.999, 50)]
    [InlineData("95", "1,500", 0.95, 1_500)]
    [InlineData("0.995", "2 s", 0.995, 2_000)]
    public void A_target_needs_no_units(string success, string p99, double share, int milliseconds)
    {
        Assert.Null(_draft.Set(ExperimentSettings.TargetSuccess, success));
        Assert.Null(_draft.Set(ExperimentSettings.TargetP99, p99));

        Assert.Equal(new ServiceTarget(share, TimeSpan.FromMilliseconds(milliseconds)), _draft.File.Target);
    }

    [Theory]
    [InlineData("cluster.quorum.n", "9", "“Replicas (N)”")]
    [InlineData("cluster.quorum.r", "4", "“Read quorum (R)”")]
    [InlineData("workload.rate.open", "0", "“Request rate”")]
    [InlineData("workload.retry.timeout", "0", "“Client timeout”")]
    [InlineData("cluster.timeout", "until", "'until'")]
    public void An_error_names_a_field_by_its_label_and_quotes_the_input(string path, string typed, string expected) =>
        Assert.Contains(
            expected, _draft.Set(ExperimentSettings.Find(_draft.File, path), typed), StringComparison.Ordinal);

    [Theory]
    [InlineData("4")]
    [InlineData("many")]
    public void The_error_of_a_compared_value_has_no_yaml_paths(string typed)
    {
        var error = _draft.AddValue(0, typed);

        Assert.Contains(SetupText.W, error, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"sweep|cluster\.|line \d", error);
    }

    [Fact]
    public void A_compared_value_can_be_typed_as_displayed()
    {
        Assert.Null(_draft.Compare(0, ExperimentSettings.Latency));

        Assert.Null(_draft.AddValue(0, "20 ms"));

        Assert.Equal("20ms", SweepCells.Of(_draft.File)[^1].Values[0].Value);
        Assert.Equal(SetupText.DuplicateValue, _draft.AddValue(0, "5 ms, variable"));
    }
}

// Tests the parsing and validation of server settings.
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

public sealed class OptionsReaderTests
{
    [Fact]
    public void Uses_defaults_when_no_settings_are_given()
    {
        var options = OptionsReader.Read(BuildConfiguration());

        Assert.Equal(new Quorum(3, 2, 2), options.Quorum);
        Assert.Equal(
            (42UL, 0.25, 1_000), (options.Simulation.Seed, options.Simulation.Speed, options.Simulation.MaxRuns));
        Assert.Equal(TimeSpan.FromMinutes(30), options.Simulation.RunIdleTime);
        Assert.Equal((100, 2_500), (options.Limits.MaxWebSocketReaders, options.Limits.MaxConnections));
        Assert.False(options.Simulation.StoresInMemory);
    }

    [Fact]
    public void Applies_configured_settings()
    {
        var options = OptionsReader.Read(BuildConfiguration(
            ("Mode", "Simulation"), ("Quorum:N", "4"), ("Quorum:R", "1"), ("Quorum:W", "4"), ("Simulation:Seed", "7"), ("Simulation:Speed", "0.5"), ("Storage:Kind", "memory")));

        Assert.Equal(new Quorum(4, 1, 4), options.Quorum);
        Assert.Equal((7UL, 0.5, true), (options.Simulation.Seed, options.Simulation.Speed, options.Simulation.StoresInMemory));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(5, 2)]
    public void Setting_only_N_selects_valid_defaults_for_R_and_W(int n, int r)
    {
        var settings = new ConfigurationBuilder().AddJsonFile(Repository.GetPath("appsettings.json"))
            .AddInMemoryCollection([new("DynamoKv:Quorum:N", n.ToString(CultureInfo.InvariantCulture))]).Build();

        Assert.Equal(new Quorum(n, r, r), OptionsReader.Read(settings).Quorum);
    }

    [Theory]
    [InlineData("simulation")]
    [InlineData("node")]
    public void Shipped_appsettings_match_the_built_in_defaults(string mode)
    {
        Assert.Equal(FormatOptions(new ConfigurationBuilder()), FormatOptions(new ConfigurationBuilder().AddJsonFile(Repository.GetPath("appsettings.json"))));

        string FormatOptions(IConfigurationBuilder settings) =>
            OptionsReader.Read(settings.AddInMemoryCollection([new("DynamoKv:Mode", mode), new("DynamoKv:Node:Id", "node-1")]).Build()).ToString();
    }

    [Theory]
    [InlineData("Mode", "cluster", "one of: simulation, node")]
    [InlineData("Quorum:N", "0", "an integer from 1 to 5")]
    [InlineData("Quorum:N", "6", "an integer from 1 to 5")]
    [InlineData("Quorum:R", "4", "an integer from 1 to 3")]
    [InlineData("Quorum:W", "two", "an integer from 1 to 3")]
    [InlineData("Simulation:Speed", "0", "a number from 0.001")]
    [InlineData("Simulation:Speed", "1,5", "a number from 0.001")]
    [InlineData("Simulation:Seed", "-1", "an integer from 0")]
    [InlineData("Simulation:Seed", "0x10", "an integer from 0 to 9223372036854775807")]
    [InlineData("Simulation:Speed", "NaN", "a number from 0.001 to 1000000")]
    [InlineData("Simulation:MaxRuns", "99999999999", "an integer from 1 to 10000")]
    [InlineData("Simulation:MaxRuns", " ", "an integer from 1 to 10000")]
    [InlineData("Security:Insecure", "1", "one of: false, true")]
    [InlineData("Storage:Kind", "disk", "one of: sqlite, memory")]
    [InlineData("Limits:MaxConnections", "0", "an integer from 1")]
    public void Error_for_an_invalid_setting_lists_the_allowed_values(string name, string value, string expected)
    {
        var error = Assert.Throws<SettingException>(() => OptionsReader.Read(BuildConfiguration((name, value))));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.Contains("DynamoKv:" + name, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Quorum:M", "DynamoKv:Quorum:N or DynamoKv:Quorum:R or DynamoKv:Quorum:W")]
    [InlineData("Quorm:N", "DynamoKv:Quorum:N")]
    [InlineData("Simulaton:Seed", "DynamoKv:Simulation:Seed")]
    [InlineData("Node:Seeds", "DynamoKv:Cluster:Seeds")]
    [InlineData("Security:ClustrSecret", "DynamoKv:Security:ClusterSecret")]
    public void Rejects_an_unknown_setting_and_suggests_the_closest_match(string name, string suggestion) => Assert.Equal(
        $"Unknown setting DynamoKv:{name}. Did you mean {suggestion}?",
        Assert.Throws<SettingException>(() => OptionsReader.Read(BuildConfiguration((name, "1")))).Message);

    [Fact]
    public void An_empty_setting_uses_the_default_value()
    {
        var options = OptionsReader.Read(BuildConfiguration(("Simulation:MaxRuns", ""), ("Storage:Kind", " Memory ")));

        Assert.Equal((1_000, true), (options.Simulation.MaxRuns, options.Simulation.StoresInMemory));
    }

    [Fact]
    public void All_invalid_and_unknown_settings_are_reported_together()
    {
        var settings = BuildConfiguration(("Quorum:N", "0"), ("Limits:MaxCircuits", "many"), ("Node:Seeds", "x"));

        Assert.Collection(
            Assert.Throws<SettingException>(() => OptionsReader.Read(settings)).Message.Split(Environment.NewLine),
            line => Assert.Contains("'0' for the setting DynamoKv:Quorum:N", line, StringComparison.Ordinal),
            line => Assert.Contains("DynamoKv:Limits:MaxCircuits", line, StringComparison.Ordinal),
            line => Assert.StartsWith("Unknown setting DynamoKv:Node:Seeds", line, StringComparison.Ordinal));
    }

    [Fact]
    public void Lists_all_settings_when_an_unknown_setting_has_no_close_match()
    {
        var error = Assert.Throws<SettingException>(() => OptionsReader.Read(BuildConfiguration(("Colour", "red"))));
        Assert.Contains("DynamoKv:Colour. Available settings: ", error.Message, StringComparison.Ordinal);
        Assert.Contains("DynamoKv:Quorum:N", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_misspelled_root_section_but_ignores_unrelated_sections()
    {
        static IConfiguration With(string path) => new ConfigurationBuilder().AddInMemoryCollection([KeyValuePair.Create(path, (string?)"2")]).Build();

        var error = Assert.Throws<SettingException>(() => OptionsReader.Read(With("DynamKv:Quorum:N")));
        Assert.EndsWith("'DynamKv'. Did you mean 'DynamoKv'?", error.Message, StringComparison.Ordinal);
        Assert.Equal(new Quorum(3, 2, 2), OptionsReader.Read(With("DynamoDb:Quorum:N")).Quorum);
    }

    private static IConfiguration BuildConfiguration(params (string Name, string Value)[] settings) => new ConfigurationBuilder()
        .AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create("DynamoKv:" + setting.Name, (string?)setting.Value))).Build();
}

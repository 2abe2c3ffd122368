// Checks the systemd unit and its example environment file without running systemd.
using System.Text.RegularExpressions;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Deployment;

public sealed partial class SystemdServiceTests
{
    private static readonly string[] UnitLines = File.ReadAllLines(Repository.GetPath("deploy/systemd/dynamokv.service"));
    private static readonly string[] ExampleEnvironmentLines = File.ReadAllLines(Repository.GetPath("deploy/systemd/dynamokv.env.example"));

    // In production, the secrets come from the secrets folder.
    private static readonly string[] Secrets =
    [
        "DynamoKv__Security__ClusterSecret=a secret of twenty",
        $"DynamoKv__Security__Tokens__0__Sha256={new string('0', 64)}",
        "DynamoKv__Security__Tokens__0__Scopes=read",
    ];

    private static string[] GetUnitValues(string name) =>
        [.. UnitLines.Where(line => line.StartsWith(name + "=", StringComparison.Ordinal))
            .Select(line => line[(name.Length + 1)..])];

    [Fact]
    public void Example_environment_stores_node_data_in_the_state_directory()
    {
        var options = ReadOptions(ExampleEnvironmentLines.Where(line => SettingRegex().IsMatch(line)).Concat(Secrets));

        Assert.Equal(("node-1", "http://10.0.0.1:8081"), (options.Node!.Id.Value, options.Node.Address));
        Assert.Equal($"/var/lib/{Assert.Single(GetUnitValues("StateDirectory"))}/nodes", options.Node.DataFolder);
        Assert.StartsWith("/var/lib/dynamokv/", options.Simulation.DataFolder, StringComparison.Ordinal);
    }

    [Fact]
    public void Example_environment_does_not_create_a_cluster_of_its_own_on_an_empty_disk()
    {
        var options = ReadOptions(ExampleEnvironmentLines.Where(line => SettingRegex().IsMatch(line)).Concat(Secrets));

        Assert.Equal(["http://10.0.0.2:8081", "http://10.0.0.3:8081"], options.Node!.ContactAddresses);
    }

    [Theory]
    [InlineData("Cluster__Seeds", 0)]
    [InlineData("Cluster__Founders", 3)]
    public void Example_multi_host_settings_form_a_valid_node_configuration(string discoverySetting, int founders)
    {
        var all = ExampleEnvironmentLines.Select(line => line.TrimStart('#')).Where(line => SettingRegex().IsMatch(line) && !line.StartsWith("PORT=", StringComparison.Ordinal));
        var options =
            ReadOptions(
                    all.Where(
                        line =>
                            !line.Contains("__Cluster__", StringComparison.Ordinal)
                                || line.Contains(discoverySetting, StringComparison.Ordinal))
                .Concat(Secrets));

        Assert.Equal("http://10.0.0.1:8081", options.Node!.Address);
        Assert.Equal(founders, options.Node.HostOptions.Founders.Length);
        Assert.False(options.Tokens.IsAuthenticationDisabled);
    }

    [Fact]
    public void Systemd_unit_matches_the_release_layout()
    {
        var script = File.ReadAllText(Repository.GetPath("deploy/release.sh"));
        var program = Assert.Single(GetUnitValues("ExecStart"));
        Assert.Equal("/opt/dynamokv/dynamokv", program);
        Assert.Contains($"ln -s app/{typeof(DynamoKvServer).Assembly.GetName().Name} \"$2/dynamokv\"", script, StringComparison.Ordinal);
    }

    [Fact]
    public void Systemd_unit_keeps_restarting_until_its_port_and_address_are_available()
    {
        Assert.Equal(["on-failure"], GetUnitValues("Restart"));
        Assert.Empty(GetUnitValues("RestartPreventExitStatus"));
        Assert.Contains("StartLimitIntervalSec=0", UnitLines.TakeWhile(line => line != "[Service]"));
    }

    // Builds the server options from the unit's environment, overridden by the environment file.
    private static ServerOptions ReadOptions(IEnumerable<string> file)
    {
        var settings = GetUnitValues("Environment").Select(pair => pair.Replace("%S", "/var/lib", StringComparison.Ordinal)).Concat(file)
            .Select(pair => pair.Split('=', 2))
            .GroupBy(pair => pair[0].Replace("ASPNETCORE_", "", StringComparison.Ordinal).Replace("__", ":", StringComparison.Ordinal))
            .ToDictionary(group => group.Key, string? (group) => group.Last()[1], StringComparer.OrdinalIgnoreCase);
        settings["DynamoKv:Mode"] = "node"; // Setting NODE_ID has the same effect.
        return OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
    }

    [GeneratedRegex("^[A-Za-z_0-9]+=")]
    private static partial Regex SettingRegex();
}

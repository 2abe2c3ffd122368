// Checks the systemd unit and its example environment file without running systemd.
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Provisioning;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Deployment;

public sealed partial class SystemdServiceTests
{
    private static readonly string[] UnitLines = File.ReadAllLines(Repository.GetPath("deploy/systemd/dynamokv.service"));
    private static readonly string[] ExampleEnvironmentLines = File.ReadAllLines(Repository.GetPath("deploy/systemd/dynamokv.env.example"));

    private static string[] GetUnitValues(string name) =>
        [.. UnitLines.Where(line => line.StartsWith(name + "=", StringComparison.Ordinal))
            .Select(line => line[(name.Length + 1)..])];

    [Fact]
    public void Example_environment_stores_node_data_in_the_state_directory()
    {
        var options = ReadOptions(ExampleEnvironmentLines.Where(line => SettingRegex().IsMatch(line)));

        Assert.Equal(("node-1", "https://10.0.0.1:8081"), (options.Node!.Id.Value, options.Node.Address));
        Assert.Equal($"/var/lib/{Assert.Single(GetUnitValues("StateDirectory"))}/nodes", options.Node.DataFolder);
        Assert.StartsWith("/var/lib/dynamokv/", options.Simulation.DataFolder, StringComparison.Ordinal);
    }

    [Fact]
    public void Example_environment_does_not_create_a_cluster_of_its_own_on_an_empty_disk()
    {
        var options = ReadOptions(ExampleEnvironmentLines.Where(line => SettingRegex().IsMatch(line)));

        Assert.Equal(["https://10.0.0.2:8081", "https://10.0.0.3:8081"], options.Node!.ContactAddresses);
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
                                || line.Contains(discoverySetting, StringComparison.Ordinal)));

        Assert.Equal("https://10.0.0.1:8081", options.Node!.Address);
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

    // Builds the server options from the unit's environment, overridden by the environment file and new secrets.
    private static ServerOptions ReadOptions(IEnumerable<string> file)
    {
        using var folder = new TemporaryFolder();
        SecretsCommand.CreateOrUpgrade(folder.Path, ECDsa.Create);
        var secrets = Directory.GetFiles(folder.Path, "DynamoKv__*").Select(path => $"{Path.GetFileName(path)}={File.ReadAllText(path)}");
        var settings = GetUnitValues("Environment").Select(pair => pair.Replace("%S", "/var/lib", StringComparison.Ordinal)).Concat(file).Concat(secrets)
            .Select(pair => pair.Split('=', 2))
            .GroupBy(pair => pair[0].Replace("ASPNETCORE_", "", StringComparison.Ordinal).Replace("__", ":", StringComparison.Ordinal))
            .ToDictionary(group => group.Key, string? (group) => group.Last()[1], StringComparer.OrdinalIgnoreCase);
        settings["DynamoKv:Mode"] = "node"; // Setting NODE_ID has the same effect.
        return OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
    }

    [GeneratedRegex("^[A-Za-z_0-9]+=")]
    private static partial Regex SettingRegex();
}

// Tests command-line parsing, help output and the error messages for invalid arguments.
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Cluster;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Cli;

public sealed class CommandLineTests
{
    [Fact]
    public void Arguments_without_a_command_are_treated_as_settings()
    {
        var parsed = CommandLine.ParseArguments(["--port=81", "--DynamoKv:Quorum:N=2"]);
        Assert.IsType<DynamoKvCommand>(parsed.Result.CommandResult.Command);
        Assert.Equal(["--port=81", "--DynamoKv:Quorum:N=2"], parsed.Arguments);
    }

    [Fact]
    public void Node_options_are_rejected_without_the_node_command() => Assert.Matches(
        "'--seeds'.*'node' command.*--help",
        Assert.Throws<SettingException>(() => CommandLine.ParseArguments(["--port", "81", "--seeds=http://127.0.0.1:8081"])).Message);

    [Fact]
    public void Data_option_sets_the_simulator_data_folder()
    {
        var settings = new ConfigurationBuilder();
        CommandLine.AddToConfiguration(settings, ["--data", "here"]);
        Assert.Equal("here", settings.Build()["DynamoKv:Simulation:DataFolder"]);
    }

    [Fact]
    public void Node_options_map_to_configuration_keys()
    {
        var parsed = CommandLine.ParseArguments([
            "node", "--id", "node-2", "--port=8082", "--seeds", "http://127.0.0.1:8081", "--no-join", "--insecure", "--data", "here", "--DynamoKv:Quorum:N", "2"]);

        Assert.IsType<StartNodeCommand>(parsed.Result.CommandResult.Command);
        Assert.Equal(
            [
                "--DynamoKv:Mode=node", "--DynamoKv:Node:Id=node-2", "--port=8082", "--DynamoKv:Cluster:Seeds=http://127.0.0.1:8081",
                "--DynamoKv:Cluster:Join=false", "--DynamoKv:Security:Insecure=true", "--DynamoKv:Storage:Folder=here", "--DynamoKv:Quorum:N=2",
            ],
            parsed.Arguments);
    }

    [Theory]
    [InlineData("--no-join=true", "--DynamoKv:Cluster:Join=False")]
    [InlineData("--no-join=false", "--DynamoKv:Cluster:Join=True")]
    public void The_value_of_a_negative_flag_turns_the_flag_on_or_off(string option, string setting) =>
        Assert.Contains(setting, CommandLine.ParseArguments(["node", "--id", "a", option]).Arguments);

    [Fact]
    public void Node_id_environment_variable_selects_node_mode() =>
        Assert.Equal(["--DynamoKv:Mode=node", "--port=81"], CommandLine.ParseArguments(["--port=81"], nodeId: "node-1").Arguments);

    [Fact]
    public void Node_options_are_accepted_when_the_environment_selects_node_mode()
    {
        Assert.Equal(
            ["--DynamoKv:Mode=node", "--DynamoKv:Cluster:Seeds=http://127.0.0.1:8081", "--DynamoKv:Storage:Folder=here"],
            CommandLine.ParseArguments(["--seeds", "http://127.0.0.1:8081", "--data=here"], nodeId: "node-2").Arguments);
        Assert.Throws<SettingException>(() => CommandLine.ParseArguments(["--fly"], nodeId: "node-2"));
    }

    [Fact]
    public void Cluster_command_defaults_to_three_nodes_starting_at_port_8081()
    {
        var cluster = ParseClusterCommand("cluster");
        Assert.Equal((3, 8_081), (cluster.NodeCount, cluster.FirstPort));

        cluster = ParseClusterCommand("cluster", "--nodes=5", "--port", "9000", "--data=here", "--DynamoKv:Quorum:W=3");
        Assert.Equal((5, 9_000), (cluster.NodeCount, cluster.FirstPort));
        Assert.Equal(["--DynamoKv:Storage:Folder=here", "--DynamoKv:Quorum:W=3"], cluster.Settings);
    }

    [Fact]
    public void Listen_option_overrides_the_port_environment_variable()
    {
        Assert.Equal(["--DynamoKv:Mode=node", "--urls=http://10.0.0.1:8081", "--port="], CommandLine.ParseArguments(["node", "--listen", "http://10.0.0.1:8081"]).Arguments);
        Assert.Contains("--port", Assert.Throws<SettingException>(() => CommandLine.ParseArguments(["node", "--listen", "8081"])).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cluster --nodes 0", "'0' for --nodes. Expected an integer from 1 to 20")]
    [InlineData("cluster --port 65535", "from 1 to 65533")]
    [InlineData("node --name x", "'--name'. See 'dynamokv node --help'")]
    [InlineData("node x", "Unexpected argument 'x'")]
    [InlineData("node --id", "--id requires a value")]
    [InlineData("node --id --port 81", "--id requires a value")]
    [InlineData("cluster --seeds http://127.0.0.1:1", "'--seeds'. See 'dynamokv cluster --help'")]
    [InlineData("fly", "'fly'. Available commands: put, get")]
    [InlineData("rnu", "'rnu'. Did you mean 'run'?")]
    [InlineData("node --sedes x", "'--sedes'. Did you mean '--seeds'?")]
    public void Invalid_argument_error_names_the_argument_and_the_valid_alternatives(string commandLine, string expectedMessage) => Assert.Contains(
        expectedMessage, Assert.Throws<SettingException>(() => CommandLine.ParseArguments(commandLine.Split(' '))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("nod --id x", "Did you mean 'node'?")]
    [InlineData("clsuter", "Did you mean 'cluster'?")]
    [InlineData("set cart milk", "Did you mean 'put'?")]
    [InlineData("DEL cart", "Did you mean 'delete'?")]
    [InlineData("status", "Did you mean 'admin status'?")]
    [InlineData("memebrs", "Did you mean 'admin members'?")]
    [InlineData("bakup", "Did you mean 'backup'?")]
    [InlineData("admin health", "Did you mean 'health'?")]
    [InlineData("help ring", "Did you mean 'admin ring'?")]
    [InlineData("put cart milk eggs", "Put quotes around")]
    [InlineData("get my cart", "Put quotes around")]
    [InlineData("put cart", "See 'dynamokv put --help'")]
    [InlineData("8081", "'--port 8081'. To start a real node, use 'node --id <name> --port 8081'")]
    [InlineData("--node-id node-1", "'--node-id'. To start a real node, use 'node --id ...'")]
    [InlineData("--seed-node http://127.0.0.1:1", "'node --seeds ...'")]
    [InlineData("--prot 81", "Did you mean '--port'?")]
    [InlineData("--data-dir here", "Use '--data' instead")]
    [InlineData("--Quorum:N=2", "Did you mean '--DynamoKv:Quorum:N'?")]
    [InlineData("--DynamKv:Quorum:N=2", "Did you mean '--DynamoKv:Quorum:N'?")]
    [InlineData("data=here", "Did you mean '--data'?")]
    [InlineData("--fly", "'--fly'. See 'dynamokv --help'")]
    [InlineData("--port 81 node", "'node' must be the first argument")]
    [InlineData("--port", "--port requires a value")]
    [InlineData("node --node-id x", "'--node-id'. Use '--id' instead")]
    [InlineData("node --id x --seed-node http://127.0.0.1:1", "Use '--seeds' instead")]
    [InlineData("node --id x --sedes http://127.0.0.1:1", "Did you mean '--seeds'?")]
    [InlineData("node --id x --Quorum:N=2", "Did you mean '--DynamoKv:Quorum:N'?")]
    public void Unknown_startup_argument_is_rejected_with_a_suggested_correction(string commandLine, string expectedMessage) => Assert.Contains(
        expectedMessage, Assert.Throws<SettingException>(() => CommandLine.ParseArguments(commandLine.Split(' '))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("--urls http://127.0.0.1:81 --environment Development")]
    [InlineData("--Logging:LogLevel:Default=Warning --Kestrel:Endpoints:Http:Url=http://127.0.0.1:81 --AllowedHosts=*")]
    [InlineData("--contentRoot=/tmp --applicationName=x --DetailedErrors true --ASPNETCORE_URLS=http://127.0.0.1:81 --OTEL_SERVICE_NAME=x")]
    [InlineData("port=81")]
    [InlineData("--Logging= --Logging:LogLevel= --Logging:LogLevel:Default=Warning --DynamoKv= --DynamoKv:Quorum:N=2")]
    [InlineData("/port 81 /DynamoKv:Quorum:N 2")]
    public void Aspnet_core_settings_are_passed_through_unchanged(string commandLine) =>
        Assert.Equal(commandLine.Split(' '), CommandLine.ParseArguments(commandLine.Split(' ')).Arguments);

    [Theory]
    [InlineData("--help", "dynamokv help put")]
    [InlineData("help", "dynamokv help put")]
    [InlineData("--version", "DynamoKv 0.")]
    [InlineData("version", "DynamoKv 0.")]
    [InlineData("node --help", "--founders <value>")]
    [InlineData("node --help", "DYNAMOKV_SECRETS")]
    [InlineData("node --id x -h", "--no-join ")]
    [InlineData("cluster --help", "--nodes <value>")]
    public async Task Help_and_version_requests_print_the_expected_text(string commandLine, string expected) =>
        Assert.Contains(expected, await CliRunner.RunAndGetOutputAsync(commandLine.Split(' ')), StringComparison.Ordinal);

    [Fact]
    public async Task Only_the_version_command_prints_the_commit_hash()
    {
        Assert.Equal($"DynamoKv {BuildInfo.Current.Version}\n", await CliRunner.RunAndGetOutputAsync("--version"));
        Assert.Equal(
            $"DynamoKv {BuildInfo.Current.Version}\ncommit {BuildInfo.Current.Commit ?? "unknown"}\n",
            await CliRunner.RunAndGetOutputAsync("version"));
    }

    [Fact]
    public async Task Help_lists_the_options_and_exit_codes_of_every_command()
    {
        var commands = new DynamoKvCommand().Subcommands.OfType<CliCommand>().Select(command => (command.Name, command))
            .Concat(new AdminCommandGroup().Subcommands.Select(command => ($"admin {command.Name}", (CliCommand)command)));
        foreach (var (path, command) in commands)
        {
            var help = await CliRunner.RunAndGetOutputAsync([.. path.Split(' '), "--help"]);

            Assert.Contains($"dynamokv {path} ", help, StringComparison.Ordinal);
            Assert.Contains("Exit codes:", help, StringComparison.Ordinal);
            Assert.All(command.Options, option =>
                Assert.Equal(!option.Hidden, help.Contains($"  {option.Name} ", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("--rack= --port 81", "--DynamoKv:Node:Rack= --port=81")]
    [InlineData("--rack=--port=81", "--DynamoKv:Node:Rack=--port=81")]
    [InlineData("--rack @file --rack -x", "--DynamoKv:Node:Rack=@file --DynamoKv:Node:Rack=-x")]
    [InlineData("--insecure=false", "--DynamoKv:Security:Insecure=false")]
    [InlineData("--data:x=1 --port 81 --Logging:Level=", "--data:x=1 --port=81 --Logging:Level=")]
    public void Node_settings_keep_their_values_and_order(string arguments, string expected) => Assert.Equal(
        ["--DynamoKv:Mode=node", .. expected.Split(' ')], CommandLine.ParseArguments(["node", .. arguments.Split(' ')]).Arguments);

    [Theory]
    [InlineData("@file")]
    [InlineData("-x")]
    [InlineData("-h:x")]
    [InlineData("/h")]
    [InlineData("true")]
    [InlineData("where")]
    [InlineData("[suggest]")]
    public void Key_argument_is_never_parsed_as_an_option_command_or_directive(string key) =>
        Assert.Equal(key, CommandLine.ParseArguments(["admin", "where", "--json", key]).Result.GetValue<string>("key"));

    [Fact]
    public void The_last_value_of_a_repeated_option_wins()
    {
        var parsed = CommandLine.ParseArguments(["run", "--repeat", "2", "a.yaml", "--repeat=3", "b.yaml"]);

        Assert.Equal(3, parsed.Result.GetValue<int?>("--repeat"));
        Assert.Equal(["a.yaml", "b.yaml"], parsed.Result.GetRequiredValue<string[]>("scenario"));
    }

    private static LocalCluster ParseClusterCommand(params string[] arguments)
    {
        var result = CommandLine.ParseArguments(arguments).Result;
        return Assert.IsType<StartClusterCommand>(result.CommandResult.Command).CreateCluster(result);
    }
}

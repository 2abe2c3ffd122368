using System.Net;
using System.Net.Sockets;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

/// <summary>Starts a node whose port is taken, so that any attempt to listen fails.</summary>
public sealed class ScenarioNodeProcessTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly StringWriter _output = new();
    private readonly ScenarioNodeArguments _node;

    public ScenarioNodeProcessTests()
    {
        _listener.Start();
        var port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _node = new(GetPath("test.yaml"), 1, new NodeId("A"), port, port, GetPath("data"), GetPath("trace"));
        File.WriteAllText(_node.ScenarioPath, "dynamokv: 1\nname: test");
    }

    public void Dispose()
    {
        _output.Dispose();
        _listener.Dispose();
        _folder.Dispose();
    }

    [Fact]
    [Slow]
    public async Task Node_at_the_start_gate_leaves_no_files_and_exits_with_its_parent()
    {
        Assert.Equal(0, await RunAsync(_node with { WaitsAtStartGate = true }));
        Assert.Equal(ScenarioNodeArguments.GateLine, _output.ToString().Trim());
        Assert.Equal([_node.ScenarioPath], Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public async Task Port_in_use_is_reported()
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync(_node));

        Assert.Contains($"Port {_node.Port} is already in use", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_scenario_is_reported()
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => RunAsync(_node with { ScenarioPath = GetPath("missing.yaml") }));

        Assert.Contains("missing.yaml", error.Message, StringComparison.Ordinal);
    }

    private Task<int> RunAsync(ScenarioNodeArguments node) =>
        ScenarioNodeProcess.RunAsync(node, TextReader.Null, _output, _output);

    private string GetPath(string name) => Path.Combine(_folder.Path, name);
}

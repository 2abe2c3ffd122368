using System.Runtime.InteropServices;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>Runs the 'node' command in scenario mode, as described on <see cref="ScenarioNodeArguments"/>.</summary>
internal static class ScenarioNodeProcess
{
    /// <summary>Runs the node until its standard input closes, and returns the exit code.</summary>
    public static async Task<int> RunAsync(
        ScenarioNodeArguments node, TextReader input, TextWriter output, TextWriter errors)
    {
        OwnProcessGroup.CreateOnMacOS();
        PreciseWait.RequestFineResolution();
        var file = ScenarioNodeSettings.ReadScenario(node.ScenarioPath);
        var settings = ScenarioNodeSettings.Create(node, file.Cluster);
        await using var app = ScenarioNodeApplication.Build(node, file, settings, logsToConsole: true);
        if (node.WaitsAtStartGate)
        {
            await ScenarioNodeRehearsal.RunAsync(file.Cluster, node.TraceFile + ".rehearsal");
            await output.WriteLineAsync(ScenarioNodeArguments.GateLine);
            await output.FlushAsync();
            if (await input.ReadLineAsync() is null)
            {
                return 0; // The parent has exited, or did not need this node.
            }
        }

        PortAvailability.EnsureAvailable(new(settings.NodeEndpoint.Address, node.Port), "run the scenario again");
        PortAvailability.EnsureAvailable(settings.NodeEndpoint, "run the scenario again");
        var trace = app.Services.GetRequiredService<NodeTraceWriter>();
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
        {
            signal.Cancel = true;
            app.Lifetime.StopApplication();
        });
        var running = DynamoKvServer.RunUntilStoppedAsync(app);
        if (await Task.WhenAny(running, trace.Failure) == running)
        {
            await running;
            return 0;
        }

        await errors.WriteLineAsync(
            $"Node {node.Node} is stopping, because it cannot write its trace file: {(await trace.Failure).Message}");
        app.Lifetime.StopApplication();
        await running;
        return DynamoKvServer.StartupFailureExitCode;
    }
}

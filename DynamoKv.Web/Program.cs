using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;

SimulationRuntime.RestartIfNeeded(args);
ParentProcessLink.AttachIfRequested();
using var console = Utf8Console.Enable();
return await DynamoKvServer.RunAsync(args);

/// <summary>The entry point. The class is public so that tests can start the whole server.</summary>
public partial class Program;

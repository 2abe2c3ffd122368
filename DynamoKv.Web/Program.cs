using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;

SimulationRuntime.RestartIfNeeded(args);
using var console = Utf8Console.Enable();
return await DynamoKvServer.RunAsync(args);

/// <summary>The entry point. The class is public so that tests can start the whole server.</summary>
public partial class Program;

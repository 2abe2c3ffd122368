// Provides scenarios and script steps for tests of simulated clients.
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

internal static class ClientTestHelpers
{
    public static ClientLoad SteadyLoad { get; } = new()
    {
        Clients = 3,
        Pace = new ClientPace.Open(100),
        Keys = KeyChoice.Numbered(5),
        Stop = AtMs(4000),
    };

    public static Scenario CreateClientScenario(ClientLoad load) => FiveNodeScenario with { Clients = new ClientOptions { Load = load } };

    public static Scenario CreateClientScenario(params ScriptStep[] script) =>
        FiveNodeScenario with { Clients = new ClientOptions { Script = [.. script] } };

    public static ScriptStep PutStep(string id, ScriptStart start, string value = "milk", string client = "ann", ScriptContext? context = null) =>
        new(id, client, start, new ScriptOperation.Put(CartKey, WriteContent.Text(value), context ?? new ScriptContext.LastRead()));

    public static ScriptStep GetStep(string id, ScriptStart start, string client = "ann") => new(id, client, start, new ScriptOperation.Get(CartKey));

    public static ScriptStart StartAt(double milliseconds) => new ScriptStart.At(AtMs(milliseconds));

    public static ScriptStart StartAfter(string step, StepEnd end = StepEnd.Ok, double milliseconds = 0) => new ScriptStart.After(step, end, Ms(milliseconds));

    public static SimulationRun RunClientScenario(Scenario scenario, double milliseconds = 6000)
    {
        var run = StartRun(scenario);
        run.RunFor(milliseconds);
        return run;
    }

    public static (Instant At, WorldEvent.ClientAsked What)[] GetClientRequests(this SimulationRun run) =>
        [.. run.Log.Where(entry => entry.What is WorldEvent.ClientAsked).Select(entry => (entry.At, (WorldEvent.ClientAsked)entry.What))];
}

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes the events of named clients as canonical JSON.</summary>
internal static class ClientEventJson
{
    public static JsonLineWriter Write(JsonLineWriter json, WorldEvent.OfClient clientEvent) => WriteDetails(
        json.WriteString("client", clientEvent.Client).WriteString("intent", clientEvent.Intent), clientEvent);

    private static JsonLineWriter WriteDetails(JsonLineWriter json, WorldEvent.OfClient what) => what switch
    {
        WorldEvent.ClientAsked sent => json
            .WriteOperation(sent.Operation, sent.Key)
            .WriteString("kind", sent.Kind.ToString())
            .WriteNumber("attempt", sent.Attempt)
            .WriteString("intended", sent.Intended.ToString()),
        WorldEvent.ClientHeard response => json
            .WriteOperation(response.Operation)
            .WriteString("outcome", response.Outcome.ToString()),
        WorldEvent.ClientLeft left => json
            .WriteOperationIfKnown(left.Operation)
            .WriteString("reason", left.Reason.ToString()),
    };
}

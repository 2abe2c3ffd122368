namespace DynamoKv.Tests.Api;

/// <summary>A test server on a real port, needed because the in-memory server normalizes request paths.</summary>
public class ListeningServer : ServerFixture
{
    /// <summary>Starts the server on a free port.</summary>
    public ListeningServer()
    {
        UseKestrel(0);
        StartServer();
    }
}

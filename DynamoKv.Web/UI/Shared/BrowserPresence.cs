namespace DynamoKv.Web.UI.Shared;

/// <summary>Tracks whether a page's browser is connected, so that disconnected pages can stop polling.</summary>
public sealed class BrowserPresence
{
    private volatile bool _isConnected = true;

    public bool IsConnected
    {
        get => _isConnected;
        set => _isConnected = value;
    }
}

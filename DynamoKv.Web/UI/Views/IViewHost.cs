using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// The operations that a view can request from its page. These methods never throw and must be called on the renderer's
/// synchronization context, for example from an event handler.
/// </summary>
public interface IViewHost
{
    void Select(Selection selection);

    /// <summary>Moves the cursor to an event and pauses playback.</summary>
    void Seek(long eventNumber);

    /// <summary>
    /// Applies an action to the simulation at the cursor, forking the run if the cursor is in the past. Errors are
    /// shown to the user.
    /// </summary>
    void ApplyAction(ScenarioAction action);

    /// <summary>Injects or heals a fault in a simulation or live cluster. Errors are shown to the user.</summary>
    Task ApplyFaultActionAsync(ScenarioAction action);

    /// <summary>
    /// Sends a client request, forking the run if the cursor is in the past. Returns null if the request was rejected
    /// or no node responded.
    /// </summary>
    Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request);

    /// <summary>Sends an administrative command to a node and shows the result. Returns true on success.</summary>
    Task<bool> SendCommandAsync(NodeId node, NodeCommand command);

    /// <summary>Switches between spacing events by simulated time and by causal order.</summary>
    void ToggleSpacing();

    /// <summary>Returns a URL for the event that includes the current views and selection.</summary>
    string GetEventUrl(long eventNumber);
}

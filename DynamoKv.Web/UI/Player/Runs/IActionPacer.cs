namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>Lets time pass for each of the user's actions, on a page whose run is otherwise stopped.</summary>
internal interface IActionPacer
{
    /// <summary>Called before any action is applied.</summary>
    void BeginAction();

    /// <summary>Called after a fault or another direct change was applied.</summary>
    void PlayFault();

    /// <summary>Called after a command was sent.</summary>
    void PlayCommand(NodeCommand command);

    /// <summary>Called after a request was sent. Completes when the user has seen the outcome.</summary>
    Task PlayRequestAsync(OperationId operation);
}

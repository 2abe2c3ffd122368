namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>Formats a client operation for the flow and the log.</summary>
internal static class OperationFormatter
{
    public static string Format(OperationKind kind, Key key) =>
        TextTemplate.Format("{0} {1}", kind.ToString().ToLowerInvariant(), key);

    public static string FormatState(OperationState state) => state switch
    {
        OperationState.Running => FlowText.InProgress,
        OperationState.Succeeded => FlowText.Succeeded,
        OperationState.Failed => FlowText.Failed,
        _ => FlowText.Unknown,
    };
}

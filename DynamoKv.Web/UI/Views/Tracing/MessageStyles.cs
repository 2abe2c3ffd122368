namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Classifies messages by the style in which pictures draw them.</summary>
internal static class MessageStyles
{
    public static MessageStyle GetStyle(Message message) => message switch
    {
        Message.OfForwarding => MessageStyle.Request,
        Message.ReplicaPut or Message.BulkPut => MessageStyle.ReplicaWrite,
        Message.ReplicaPutAcknowledged or Message.ReadRepairAcknowledged => MessageStyle.Acknowledgement,
        Message.BulkPutAnswered { Refused.IsEmpty: true } => MessageStyle.Acknowledgement,
        Message.ReplicaGet => MessageStyle.ReplicaRead,
        Message.ReadRepair => MessageStyle.ReadRepair,
        Message.Ping or Message.Pong => MessageStyle.Ping,
        Message.HintDelivery => MessageStyle.Handoff,
        Message.HintAcknowledged => MessageStyle.Acknowledgement,
        Message.OfTransfer => MessageStyle.Transfer,
        Message.OfMembership or Message.OfAntiEntropy or Message.OfReaping => MessageStyle.Background,
        _ => MessageStyle.Response,
    };

    public static MessageStyle GetStyle(SeenMessage message) => message switch
    {
        SeenMessage.Request => MessageStyle.Request,
        SeenMessage.Copy => MessageStyle.ReplicaWrite,
        SeenMessage.Acknowledgement => MessageStyle.Acknowledgement,
        SeenMessage.Repair => MessageStyle.ReadRepair,
        _ => MessageStyle.Response,
    };

    public static string GetShortName(MessageStyle style) => style switch
    {
        MessageStyle.Request => RunPageText.LegendRequest,
        MessageStyle.ReplicaWrite => RunPageText.LegendWrite,
        MessageStyle.Acknowledgement => RunPageText.LegendAcknowledged,
        MessageStyle.ReplicaRead => RunPageText.LegendRead,
        MessageStyle.Response => RunPageText.LegendResponse,
        MessageStyle.ReadRepair => RunPageText.LegendRepair,
        MessageStyle.Ping => RunPageText.LegendPing,
        MessageStyle.Handoff => FlowText.LegendHandoff,
        MessageStyle.Transfer => FlowText.LegendRange,
        _ => FlowText.Background,
    };
}

using DynamoKv.Web.UI.Shared.Values;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>The label on an in-flight message: the value that it carries, or a symbol.</summary>
/// <param name="Text">The label text. Empty if the message carries an unknown value.</param>
/// <param name="CarriesValue">True if the message carries a value and is drawn as a value label.</param>
public readonly record struct RingMessageLabel(string Text, bool CarriesValue)
{
    private const int MaxDecodedBytes = 60; // More than a value label can show.

    private static readonly RingMessageLabel RequestSymbol = new("?", false);
    private static readonly RingMessageLabel AcknowledgementSymbol = new("✓", false);
    private static readonly RingMessageLabel RejectionSymbol = new("!", false);
    private static readonly RingMessageLabel EmptySymbol = new("–", false);

    public static RingMessageLabel Create(Message message) => message switch
    {
        Message.ReplicaPut put => Create(put.Versions),
        Message.ReadRepair repair => Create(repair.Versions),
        Message.HintDelivery hint => Create(hint.Versions),
        Message.ReplicaGetAnswered response => Create(response.Versions),
        Message.ForwardedRequest { Request: ClientRequest.Put put } => new RingMessageLabel(FormatContent(put.Content), true),
        Message.ForwardedRequest { Request: ClientRequest.Delete } => new RingMessageLabel(RingText.ValueLabelDeleted, true),
        Message.ForwardedResponse { Response: ClientResponse.Read read } => Create(read.Versions),
        Message.ReplicaPutRefused or Message.ReplicaGetRefused => RejectionSymbol,
        Message.BulkPutAnswered { Refused.IsEmpty: false } => RejectionSymbol,
        Message.ForwardedBatch batch => CountKeys(batch.Requests.DistinctBy(request => request.Key).Count()),
        Message.BulkPut bulk => CountKeys(bulk.Rows.DistinctBy(row => row.Key).Count()),
        Message.TransferBatch { Rows.IsEmpty: false } batch => CountKeys(batch.Rows.Length),
        _ => MessageStyles.GetStyle(message) is MessageStyle.Request or MessageStyle.ReplicaRead or MessageStyle.Transfer ? RequestSymbol : AcknowledgementSymbol,
    };

    /// <summary>Creates the label for a message inferred from a real cluster's trace, whose value is unknown.</summary>
    public static RingMessageLabel Create(SeenMessage message) => message switch
    {
        SeenMessage.Copy or SeenMessage.Repair => new RingMessageLabel("", true),
        SeenMessage.Request or SeenMessage.RoundTrip => RequestSymbol,
        _ => AcknowledgementSymbol,
    };

    internal static RingMessageLabel Create(SiblingSet versions) => versions.Siblings switch
    {
        [] => EmptySymbol,
        [{ IsTombstone: true }] => new RingMessageLabel(RingText.ValueLabelDeleted, true),
        [var one] => new RingMessageLabel(FormatContent(new WriteContent(one.Value, one.ContentType)), true),
        var several => new RingMessageLabel(TextTemplate.Format(RingText.ValueLabelVersions, several.Length), true),
    };

    private static RingMessageLabel CountKeys(int count) =>
        new(TextTemplate.Format(RingText.ValueLabelKeys, count), true);

    private static string FormatContent(WriteContent content) => StoredValueLabel.Truncate(
        ValuePreview.Decode(content.Value, content.ContentType, MaxDecodedBytes) ?? "",
        StoredValueLabel.MaxLabelLength);
}

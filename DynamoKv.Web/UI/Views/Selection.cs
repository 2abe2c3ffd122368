using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Views;

/// <summary>The user's immutable selection, shared by all views. A null property means nothing is selected.</summary>
public sealed record Selection
{
    public static Selection None { get; } = new();

    public NodeId? Node { get; init; }

    /// <summary>The node that the selected node is compared with.</summary>
    public NodeId? ComparedNode { get; init; }

    public Key? Key { get; init; }

    /// <summary>The key whose replicas stay hidden until the user predicts them in a lesson.</summary>
    public Key? PredictionKey { get; init; }

    public bool IsKeyHiddenForPrediction => Key is not null && Key == PredictionKey;

    public OperationId? Operation { get; init; }

    /// <summary>The selected message's sequence number within the run.</summary>
    public long? Message { get; init; }

    /// <summary>The number of the event selected for inspection, which is independent of the cursor.</summary>
    public long? Event { get; init; }

    /// <summary>The selected version of the key.</summary>
    public Dot? Version { get; init; }

    public bool ShowsOwnership { get; init; }

    /// <summary>The number of tokens per node that the ring previews, or null for the actual ring.</summary>
    public int? PreviewTokens { get; init; }

    /// <summary>True if the flow shows all messages instead of one request.</summary>
    public bool ShowsAllMessages { get; init; }

    /// <summary>The plot that is displayed first.</summary>
    public PlotKind? Plot { get; init; }

    /// <summary>The replicas that the Merkle view compares first, in place of its default.</summary>
    internal ReplicaPair? Trees { get; init; }

    /// <summary>Keeps one subject: a new request selects its key, and a new key releases the old key's items.</summary>
    public Selection AlignedAfter(Selection previous, ClusterSnapshot snapshot) =>
        Operation != previous.Operation
            ? this with { Key = snapshot.Operations.FindLast(one => one.Id == Operation)?.Key ?? Key }
        : Key == previous.Key || previous.Key is null ? this
        : this with { Operation = null, Version = null, Message = Message == previous.Message ? null : Message };

    /// <summary>Returns a copy that selects the items that a lesson step refers to.</summary>
    /// <param name="isAnswered">Whether the user has answered the step's question.</param>
    public Selection WithStepFocus(StepFocus focus, bool isAnswered) => this with
    {
        Key = focus.Asks ?? focus.Key ?? Key,
        Operation = null,
        Version = null,
        Node = focus.Node ?? Node,
        ComparedNode = focus.With ?? ComparedNode,
        Plot = focus.Plot ?? Plot,
        ShowsOwnership = focus.HasOwners || ShowsOwnership,
        PredictionKey = isAnswered ? null : focus.Asks,
    };
}

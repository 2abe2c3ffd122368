// What a test hands to the nodes of its world.
namespace DynamoKv.Tests.Node.Transfers;

internal sealed partial class TransferWorld
{
    public List<ClientResponse> Responses { get; } = [];

    public void Command(NodeId node, NodeCommand command) => Step(node, NodeInput.CommandReceived(command));

    /// <summary>A client's put enters at a node.</summary>
    public void Write(NodeId node, Key key) => Step(node, NodeInput.RequestReceived(new ClientRequest.Put(
        new OperationId(node, ++_number), key, RequestOptions.None, WriteContent.Text("new"), null, OnlyIfAbsent: false)));

    /// <summary>A client's get enters at a node, and wants the answers of three.</summary>
    public void Read(NodeId node, Key key) =>
        Step(node, NodeInput.RequestReceived(new ClientRequest.Get(new OperationId(node, ++_number), key, new RequestOptions(Read: 3))));

    /// <summary>A message arrives now, whether or not anybody has sent it.</summary>
    public void Hand(NodeId sender, NodeId receiver, Message message) => Step(receiver, NodeInput.MessageReceived(sender, message));
}

// Methods that submit commands, client requests and messages to the test nodes.
namespace DynamoKv.Tests.Node.Transfers;

internal sealed partial class TransferTestCluster
{
    public List<ClientResponse> Responses { get; } = [];

    public void SendCommand(NodeId node, NodeCommand command) => Step(node, NodeInput.CommandReceived(command));

    public void SubmitPut(NodeId node, Key key) => Step(node, NodeInput.RequestReceived(new ClientRequest.Put(
        new OperationId(node, ++_sequenceNumber), key, RequestOptions.None, WriteContent.Text("new"), null, OnlyIfAbsent: false)));

    /// <summary>Submits a client get with R = 3 to a node.</summary>
    public void SubmitGet(NodeId node, Key key) =>
        Step(node, NodeInput.RequestReceived(new ClientRequest.Get(new OperationId(node, ++_sequenceNumber), key, new RequestOptions(Read: 3))));

    /// <summary>Delivers a fabricated message to a node immediately.</summary>
    public void InjectMessage(NodeId sender, NodeId receiver, Message message) => Step(receiver, NodeInput.MessageReceived(sender, message));
}

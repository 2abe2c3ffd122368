namespace DynamoKv.Engine.Simulation;

/// <summary>Specifies how clients route their requests (Dynamo paper, section 6.4).</summary>
public enum Coordination
{
    /// <summary>Clients send to any node, which forwards the request if it is not a replica of the key.</summary>
    ServerDriven,

    /// <summary>Clients send to the key's first live primary replica, which saves the forwarding hop.</summary>
    ClientDriven,
}

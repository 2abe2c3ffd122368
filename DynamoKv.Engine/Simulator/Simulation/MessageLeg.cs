namespace DynamoKv.Engine.Simulation;

/// <summary>The kinds of quorum message that can have their own latency in <see cref="NetworkLegs"/>.</summary>
internal enum MessageLeg
{
    Write,
    Acknowledgement,
    Read,
    Reply,
}

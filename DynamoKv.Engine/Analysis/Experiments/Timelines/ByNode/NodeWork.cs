namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>The work of one node before the current instant, over all of its incarnations.</summary>
/// <param name="BusyTime">The microseconds in which the node served its queue.</param>
/// <param name="WaitingTime">The microseconds that requests waited in the queue, summed over the requests.</param>
internal readonly record struct NodeWork(
    long ReplicaRequests, long CoordinatedRequests, long BusyTime, long WaitingTime);

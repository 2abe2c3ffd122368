namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>A request from another node, as its sender experienced it. Times are in microseconds.</summary>
/// <param name="Count">The number of reads or writes in the message.</param>
/// <param name="Failed">How many of them were refused or not answered in time.</param>
/// <param name="ResponseTime">Null without a response, and for a request that the receiver had to coordinate.</param>
internal readonly record struct ReplicaRequest(long SentAt, int Count, int Failed, long? ResponseTime);

namespace DynamoKv.Engine.Protocol;

/// <summary>A read response that a host held back, so that the writes after such reads can share messages.</summary>
/// <remarks>
/// The host passes these inputs consecutively, and must follow them with a <see cref="RequestBatch"/>, even an empty
/// one. That step sends the writes (docs/adr/0036).
/// </remarks>
internal sealed record BatchedReadResponse(Message Response);

// The rows and digests that transfer messages carry.

namespace DynamoKv.Engine.Protocol;

/// <summary>A key and its versions, as sent in a transfer.</summary>
public readonly record struct TransferRow(Key Key, SiblingSet Versions);

/// <summary>The key and digest of an orphaned row.</summary>
/// <param name="Digest">See <see cref="SiblingSet.Digest"/>.</param>
public readonly record struct OrphanedKey(Key Key, ulong Digest);

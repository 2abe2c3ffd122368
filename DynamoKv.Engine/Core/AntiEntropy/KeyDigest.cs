namespace DynamoKv.Engine.AntiEntropy;

/// <summary>A key and the digest of its versions, which replicas compare to detect divergence.</summary>
/// <param name="Digest">The hash of the versions' canonical encoding, or 0 if the key is not stored.</param>
public readonly record struct KeyDigest(Key Key, ulong Digest);

// Shared-secret authentication between cluster members.
using System.Buffers.Binary;
using System.Security.Cryptography;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>
/// The current cluster secret and, during rotation, the previous one. A node proves that it knows a secret with an
/// HMAC-SHA256 over its role, the hello and the challenge, so a proof is valid for only one connection. Secrets are
/// never exposed.
/// </summary>
internal sealed class ClusterSecrets
{
    /// <summary>The minimum secret length, because a captured handshake allows offline guessing.</summary>
    public const int MinLength = 16;

    private readonly ImmutableArray<byte[]> _keys;

    private ClusterSecrets(ImmutableArray<byte[]> keys) => _keys = keys;

    /// <summary>Disables authentication. Use only on a trusted single machine.</summary>
    public static ClusterSecrets None { get; } = new([]);

    /// <summary>True if authentication is disabled.</summary>
    public bool IsOpen => _keys.IsEmpty;

    /// <summary>
    /// Creates a set of one or two secrets. To rotate the secret, configure all nodes with (old, new), then (new, old),
    /// and finally (new).
    /// </summary>
    /// <exception cref="ArgumentException">A secret is shorter than <see cref="MinLength"/>.</exception>
    public static ClusterSecrets Of(string current, string? previous = null) =>
        new(previous is null ? [ToHmacKey(current)] : [ToHmacKey(current), ToHmacKey(previous)]);

    /// <summary>Returns a description that does not reveal the secrets.</summary>
    public override string ToString() => IsOpen ? "no cluster secret" : $"{_keys.Length} cluster secret(s)";

    internal ImmutableArray<byte[]> CreateProofs(HandshakeRole role, ReadOnlySpan<byte> hello, ReadOnlySpan<byte> challenge)
    {
        var transcript = BuildTranscript(role, hello, challenge);
        return [.. _keys.Select(key => HMACSHA256.HashData(key, transcript))];
    }

    /// <summary>Returns true if any of the peer's proofs was created with an active secret.</summary>
    internal bool VerifyProofs(ImmutableArray<byte[]> proofs, HandshakeRole role, ReadOnlySpan<byte> hello, ReadOnlySpan<byte> challenge)
    {
        if (IsOpen)
        {
            return true;
        }

        var isProven = false;
        foreach (var expected in CreateProofs(role, hello, challenge))
        {
            foreach (var proof in proofs)
            {
                isProven |= CryptographicOperations.FixedTimeEquals(expected, proof);
            }
        }

        return isProven;
    }

    private static byte[] ToHmacKey(string secret) => secret.Length >= MinLength
        ? Encoding.UTF8.GetBytes(secret)
        : throw new ArgumentException($"The cluster secret must be at least {MinLength} characters long. Use a password generator to create one.", nameof(secret));

    private static byte[] BuildTranscript(HandshakeRole role, ReadOnlySpan<byte> hello, ReadOnlySpan<byte> challenge)
    {
        var label = role == HandshakeRole.Caller ? "dynamokv handshake 1 caller\0"u8 : "dynamokv handshake 1 callee\0"u8;
        var transcript = new byte[label.Length + sizeof(int) + hello.Length + challenge.Length];
        label.CopyTo(transcript);
        BinaryPrimitives.WriteInt32BigEndian(transcript.AsSpan(label.Length), hello.Length);
        hello.CopyTo(transcript.AsSpan(label.Length + sizeof(int)));
        challenge.CopyTo(transcript.AsSpan(label.Length + sizeof(int) + hello.Length));
        return transcript;
    }
}

/// <summary>The side of the handshake that creates a proof. The role is signed to prevent reflection attacks.</summary>
internal enum HandshakeRole
{
    Caller,
    Callee,
}

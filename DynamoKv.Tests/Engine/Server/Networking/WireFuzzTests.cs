// Fuzz tests: the wire decoders must either parse their input or throw FormatException.
using CsCheck;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Networking;

public sealed class WireFuzzTests
{
    private static readonly byte[][] ValidFrames =
        [.. MessageSamples.All.Select(message => EnvelopeCodecTests.EncodeFrame(message)), EnvelopeCodecTests.EncodeFrame([.. MessageSamples.All])];

    private static readonly LocalNodeIdentity SampleIdentity = new(new NodeId("A"), "cluster", 17, ClusterSecrets.Of("0123456789abcdef"));

    [Fact]
    public void Random_bytes_either_parse_or_throw_FormatException() =>
        Gen.Byte.Array[0, 300].ForAll(bytes => ParsesOrRejects(bytes, ReadFrame), iter: PropertyIterations.Fuzz);

    [Fact]
    public void Corrupted_messages_either_parse_or_throw_FormatException() =>
        ByteMutationGenerator.Create(Gen.Int[0, ValidFrames.Length - 1].Select(index => ValidFrames[index]))
            .ForAll(bytes => ParsesOrRejects(bytes, ReadFrame), iter: PropertyIterations.Fuzz);

    [Fact]
    public void Corrupted_hello_frames_either_parse_or_throw_FormatException() =>
        ByteMutationGenerator.Create(Gen.Const(0).Select(_ => SampleIdentity.CreateHello(ConnectionPurpose.Messages, new NodeId("B")).Encode())).ForAll(
            bytes => ParsesOrRejects(bytes, corrupted => Hello.Decode(corrupted))
                && ParsesOrRejects(bytes, corrupted => HandshakeChallenge.Decode(corrupted)),
            iter: PropertyIterations.Default);

    [Fact]
    public void Corrupted_credentials_either_parse_or_throw_FormatException() =>
        ByteMutationGenerator.Create(Gen.Const(new HandshakeCredentials([new byte[32]], [new KnownAddress(new NodeId("B"), "http://b:1", 5)]).Encode())).ForAll(
            bytes => ParsesOrRejects(bytes, corrupted => HandshakeCredentials.Decode(corrupted))
                && ParsesOrRejects(bytes, corrupted => PeerRequestFrame.Decode(corrupted)),
            iter: PropertyIterations.Default);

    [Fact]
    public void Large_length_prefix_does_not_cause_a_large_allocation()
    {
        byte[] claim = [0x2A, 0xFF, 0xFF, 0xFF, 0xFF, 0x07, 0x1A]; // The length prefix declares a 2 GiB envelope.
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Throws<WireException>(() => ReadFrame(claim));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
    }

    private static void ReadFrame(byte[] bytes) => new MessageFrameReader(1_000_000, _ => { }).Read(bytes);

    private static bool ParsesOrRejects(byte[] bytes, Action<byte[]> read)
    {
        try
        {
            read(bytes);
        }
        catch (FormatException)
        {
            // FormatException is the expected rejection. Any other exception fails the test.
        }

        return true;
    }
}

using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Tests.Networking;

/// <summary>Feeds a socket seeded streams of frames, cut at random points, with and without TLS.</summary>
public sealed class FrameSocketTests : IDisposable
{
    private readonly Socket _sender = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly FrameSocket _receiver;
    private readonly ByteQueue _wire = new(minCapacity: 1);
    private readonly List<byte[]> _received = [];
    private TlsLayer? _tls;

    public FrameSocketTests()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _sender.Connect(listener.LocalEndpoint);
        _receiver = new FrameSocket(listener.AcceptSocket());
    }

    public static MatrixTheoryData<bool, int> Runs => new([false, true], [1, 2, 3, 4]);

    public void Dispose()
    {
        _sender.Dispose();
        _receiver.Dispose();
        _tls?.Dispose();
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public void Frames_arrive_whole_and_in_order_wherever_the_stream_is_cut(bool isEncrypted, int seed)
    {
        var random = Start(isEncrypted, seed);
        int[] sizes = [.. Enumerable.Range(0, 60).Select(_ => NextSize(random, 19)), NodeGrpcService.MaxFrameBytes];
        byte[][] frames = [.. sizes.Select(size => CreateBytes(size, random))];
        Array.ForEach(frames, frame => Queue((uint)frame.Length, frame));

        Deliver(random);

        Assert.Equal(sizes, _received.Select(frame => frame.Length));
        Assert.All(frames, (frame, index) => Assert.True(frame.AsSpan().SequenceEqual(_received[index])));
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public void Oversized_frame_is_refused_by_its_length_after_the_earlier_frames(bool isEncrypted, int seed)
    {
        var random = Start(isEncrypted, seed);
        uint[] lengths = [NodeGrpcService.MaxFrameBytes + 1, int.MaxValue, 1u << 31, uint.MaxValue];
        Queue(3, [1, 2, 3]);
        Queue(lengths[seed - 1], []);

        Assert.Throws<WireException>(() => Deliver(random));
        Assert.Equal([1, 2, 3], Assert.Single(_received));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Changed_ciphertext_is_never_delivered(int seed)
    {
        var random = Start(isEncrypted: true, seed);
        Queue(1_000, CreateBytes(1_000, random));
        var changed = _wire.Bytes.ToArray();
        changed[10 + random.NextInt32(1_000)] ^= 1;
        _wire.Consume(_wire.Count);
        _wire.Write(changed);

        Assert.ThrowsAny<IOException>(() => Deliver(random));
        Assert.Empty(_received);
    }

    [Fact]
    public void Full_socket_keeps_the_rest_instead_of_blocking()
    {
        var frame = new byte[NodeGrpcService.MaxFrameBytes];
        for (var written = 0; written < 8; written++)
        {
            _receiver.Write(frame);
        }

        Assert.False(_receiver.Flush());
        Assert.False(_receiver.Flush());
        Assert.Equal((0, false), _receiver.Receive());
    }

    private static int NextSize(DeterministicRandom random, int bits) => random.NextInt32(1 << random.NextInt32(bits));

    private static byte[] CreateBytes(int size, DeterministicRandom random)
    {
        var (bytes, first) = (new byte[size], random.NextInt32(256));
        for (var index = 0; index < size; index++)
        {
            bytes[index] = (byte)((first + index) % 251);
        }

        return bytes;
    }

    private DeterministicRandom Start(bool isEncrypted, int seed)
    {
        if (isEncrypted)
        {
            using var authority = new TestCertificateAuthority();
            using var certificates = authority.IssueAndLoad("node");
            var (callee, toCaller) = (TlsLayer.ForCallee(certificates.CreateServerOptions()), new ByteQueue(1));
            _tls = TlsLayer.ForCaller(certificates.CreateClientOptions(null));
            while (!(_tls.Handshake(toCaller, _wire) & callee.Handshake(_wire, toCaller)))
            {
                Assert.NotEqual(0, _wire.Count + toCaller.Count);
            }

            _receiver.Secure(callee);
        }

        return new DeterministicRandom((ulong)seed);
    }

    private void Queue(uint length, byte[] frame)
    {
        var plaintext = _tls is null ? _wire : new ByteQueue(1);
        BinaryPrimitives.WriteUInt32BigEndian(plaintext.GetSpace(sizeof(uint)), length);
        plaintext.Advance(sizeof(uint));
        plaintext.Write(frame);
        _tls?.Encrypt(plaintext, _wire);
    }

    private void Deliver(DeterministicRandom random)
    {
        while (_wire.Count > 0)
        {
            var piece = _sender.Send(_wire.Bytes[..Math.Min(_wire.Count, 1 + NextSize(random, 16))]);
            _wire.Consume(piece);
            for (; piece > 0; piece -= _receiver.Receive().Bytes)
            {
                Assert.True(_receiver.Socket.Poll(Eventually.Timeout, SelectMode.SelectRead));
            }

            while (_receiver.Read() is { } frame)
            {
                _received.Add(frame.Bytes.ToArray());
                frame.Dispose();
            }
        }
    }
}

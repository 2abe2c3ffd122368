// Tests that messages round-trip through the wire format and are compatible with Protobuf.
using CsCheck;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Versioning;
using Google.Protobuf;
using Generated = DynamoKv.Wire.V1;

namespace DynamoKv.Tests.Networking;

public sealed class EnvelopeCodecTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_reap_horizon_round_trips_and_an_empty_one_differs_from_none(int sample)
    {
        Dot[] dots = [new(new(new NodeId("a"), 7), 3), new(new(new NodeId("b-2"), 0), long.MaxValue)];
        var horizon = new[] { null, ReapHorizon.Unknown, new ReapHorizon([.. dots]) }[sample];

        var (read, _) = DecodeFrame(EncodeFrame(
            new Message.Gossip(MembershipView.Empty) { Horizon = horizon },
            new Message.GossipReply(MembershipView.Empty) { Horizon = horizon },
            new Message.ReapProposed(4, 5, []) { Horizon = horizon }));

        Assert.Equal(horizon, Assert.IsType<Message.Gossip>(read[0]).Horizon);
        Assert.Equal(horizon, Assert.IsType<Message.GossipReply>(read[1]).Horizon);
        Assert.Equal(horizon, Assert.IsType<Message.ReapProposed>(read[2]).Horizon);
    }

    [Fact]
    public void Gossip_carries_the_members_that_are_given_up()
    {
        var givenUp = new GivenUpMembers(
            [new(new NodeId("a"), 0, GivenUpData.Hints), new(new NodeId("b"), 2, GivenUpData.RowsAndHints)]);

        var (read, _) = DecodeFrame(EncodeFrame(
            new Message.Gossip(MembershipView.Empty) { GivenUp = givenUp },
            new Message.GossipReply(MembershipView.Empty) { GivenUp = givenUp },
            new Message.Gossip(MembershipView.Empty)));

        Assert.Equal([givenUp, givenUp, null], read.Cast<Message.OfMembership>().Select(gossip => gossip.GivenUp));
    }

    [Fact]
    public void Every_message_type_has_a_sample() => Assert.Empty(FindTypesWithoutSample<Message>(MessageSamples.All));

    [Fact]
    public void Every_request_and_response_type_has_a_sample()
    {
        Assert.Empty(FindTypesWithoutSample<ClientRequest>(MessageSamples.All.OfType<Message.ForwardedRequest>().Select(forwarded => forwarded.Request)));
        Assert.Empty(FindTypesWithoutSample<ClientResponse>(MessageSamples.All.OfType<Message.ForwardedResponse>().Select(forwarded => forwarded.Response)));
    }

    [Fact]
    public void Every_message_round_trips()
    {
        Assert.All(MessageSamples.All, message =>
        {
            var (read, tally) = DecodeFrame(EncodeFrame(message));
            Assert.Equal(ObjectGraphFormatter.Format(message), ObjectGraphFormatter.Format(Assert.Single(read)));
            Assert.Equal((0, 0), (tally.UnknownFields, tally.UnknownMessages));
        });
    }

    [Fact]
    public void Messages_in_one_frame_keep_their_order()
    {
        var (read, _) = DecodeFrame(EncodeFrame([.. MessageSamples.All]));

        Assert.Equal(MessageSamples.All.Select(ObjectGraphFormatter.Format), read.Select(ObjectGraphFormatter.Format));
    }

    [Fact]
    public void Any_sibling_set_round_trips_in_a_replica_put() =>
        Gen.Select(TestVersions.SiblingSetGenerator, Gen.String[Gen.Char['a', 'ÿ'], 1, 100], Gen.Long, Gen.Bool).ForAll(
            (versions, key, number, isDurable) =>
            {
                var message = new Message.ReplicaPut(new OperationId(new NodeId("n"), number), Key.Of(key), versions, number, null, isDurable);
                var read = Assert.IsType<Message.ReplicaPut>(Assert.Single(DecodeFrame(EncodeFrame(message)).Messages));
                return read == message && EncodeFrame(read).AsSpan().SequenceEqual(EncodeFrame(message));
            },
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Encoding_is_byte_identical_to_generated_Protobuf_code()
    {
        var known = Generated.Frame.Parser.WithDiscardUnknownFields(true);
        Assert.All(MessageSamples.All, message =>
        {
            var bytes = EncodeFrame(message);
            var frame = known.ParseFrom(bytes);
            var kind = Assert.Single(frame.Envelopes).KindCase.ToString();
            Assert.Matches($"^(Mixed|Hinted)?{message.GetType().Name}$", kind);
            Assert.Equal(Convert.ToHexString(bytes), Convert.ToHexString(frame.ToByteArray()));
        });
    }

    [Fact]
    public void Exactly_the_messages_that_the_oldest_version_cannot_read_have_a_type_that_it_skips() =>
        Assert.All(MessageSamples.All, message => Assert.Equal(
            WireVersion.RequiredFor(message) > WireVersion.Oldest,
            !IsKnownToOldestVersion((int)Generated.Frame.Parser.ParseFrom(EncodeFrame(message)).Envelopes[0].KindCase)));

    [Fact]
    public void Bulk_messages_have_the_field_numbers_that_the_last_release_sends() => Assert.Equal(
        [13, 17, 18, 19, 19, 14, 14],
        MessageSamples.All.Where(message => message is Message.BulkPut or Message.BulkPutAnswered)
            .Select(message => (int)Generated.Frame.Parser.ParseFrom(EncodeFrame(message)).Envelopes[0].KindCase));

    [Fact]
    public void Field_numbers_match_the_Protobuf_schema()
    {
        var put = Generated.Frame.Parser.ParseFrom(EncodeFrame(MessageSamples.All.OfType<Message.ReplicaPut>().First())).Envelopes[0].ReplicaPut;

        Assert.Equal(("A", 1_234_567_890_123), (put.Operation.Entry, put.Operation.Number));
        Assert.Equal(("schlüssel 鍵 \U0001F511", 12, "node-2", true), (put.Key, put.RingEpoch, put.IntendedFor, put.IsBuffered));
        Assert.Equal(2, SiblingSet.Decode(put.Versions.Span).Count);
    }

    [Fact]
    public void Skips_and_counts_an_unknown_message_type()
    {
        var newer = new WireWriter();
        var envelope = newer.BeginMessage(FrameField.Envelopes);
        newer.WriteBytes(29, [1, 2, 3]);
        newer.EndMessage(envelope);
        EnvelopeCodec.Write(newer, FrameField.Envelopes, new Message.Pong());

        var (read, tally) = DecodeFrame(newer.Written.Span);

        Assert.IsType<Message.Pong>(Assert.Single(read));
        Assert.Equal(1, tally.UnknownMessages);
    }

    [Fact]
    public void Skips_and_counts_unknown_fields()
    {
        var newer = new WireWriter();
        var envelope = newer.BeginMessage(FrameField.Envelopes);
        var body = newer.BeginMessage(EnvelopeField.HintRefused);
        newer.WriteString(1, "key");
        newer.WriteFixed64(900, 5);
        newer.WriteString(901, "more");
        newer.EndMessage(body);
        newer.WriteInt64(100, 7);
        newer.EndMessage(envelope);
        newer.WriteInt64(99, 1);

        var (read, tally) = DecodeFrame(newer.Written.Span);

        Assert.Equal(new Message.HintRefused(Key.Of("key")), Assert.Single(read));
        Assert.Equal((4, 0), (tally.UnknownFields, tally.UnknownMessages));
    }

    [Fact]
    public void An_unknown_enum_value_drops_only_the_message_that_contains_it()
    {
        var newer = new WireWriter();
        var envelope = newer.BeginMessage(FrameField.Envelopes);
        var body = newer.BeginMessage(EnvelopeField.ReplicaPutRefused);
        newer.OperationIdField(1, new OperationId(new NodeId("A"), 1));
        newer.WriteInt64(2, 42);
        newer.EndMessage(body);
        newer.EndMessage(envelope);
        EnvelopeCodec.Write(newer, FrameField.Envelopes, new Message.Ping());

        var (read, tally) = DecodeFrame(newer.Written.Span);

        Assert.IsType<Message.Ping>(Assert.Single(read));
        Assert.Equal(1, tally.UnknownMessages);
    }

    [Fact]
    public void Rejects_a_message_with_a_missing_required_field()
    {
        var wrong = new WireWriter();
        var envelope = wrong.BeginMessage(FrameField.Envelopes);
        wrong.EndMessage(wrong.BeginMessage(EnvelopeField.HintRefused));
        wrong.EndMessage(envelope);

        Assert.Throws<WireException>(() => DecodeFrame(wrong.Written.Span));
    }

    [Fact]
    public void Interleaved_bulk_puts_are_decoded_without_mixing_their_rows()
    {
        var bulk = MessageSamples.All.OfType<Message.BulkPut>().First();
        Message[] sent = [bulk, bulk, bulk with { Rows = [bulk.Rows[1]] }, bulk];

        Assert.Equal(sent.Select(ObjectGraphFormatter.Format), DecodeFrame(EncodeFrame(sent)).Messages.Select(ObjectGraphFormatter.Format));
    }

    internal static byte[] EncodeFrame(params IReadOnlyList<Message> messages)
    {
        var writer = new WireWriter();
        foreach (var message in messages)
        {
            EnvelopeCodec.Write(writer, FrameField.Envelopes, message);
        }

        return writer.Written.ToArray();
    }

    // The fields of Envelope in release 0.13.0.
    private static bool IsKnownToOldestVersion(int kind) => kind is
        (>= 1 and <= 26) or (>= 30 and <= 32) or (>= 40 and <= 41) or (>= 50 and <= 52) or (>= 60 and <= 68);

    private static (List<Message> Messages, WireSkipCounters Tally) DecodeFrame(ReadOnlySpan<byte> frame)
    {
        var messages = new List<Message>();
        var reader = new MessageFrameReader(int.MaxValue, messages.Add);
        Assert.Equal(reader.Read(frame), messages.Count);
        return (messages, reader.SkipCounters);
    }

    private static IEnumerable<string> FindTypesWithoutSample<T>(IEnumerable<T> samples)
    {
        var kinds = typeof(T).GetNestedTypes().Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(T))).ToArray();
        Assert.NotEmpty(kinds);
        return kinds.Except(samples.Select(sample => sample!.GetType())).Select(kind => kind.Name);
    }
}

// Tests how captions are chosen and held on screen long enough to be read.
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Player.Captions;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Player.Captions;

public sealed class CaptionSelectorTests
{
    private readonly ManualTimeProvider _time = new();

    [Fact]
    public void During_playback_a_caption_stays_visible_long_enough_to_read()
    {
        var held = new CaptionSelector(_time);
        Caption[] captions = [CreateCaption(1, CaptionTone.Request), CreateCaption(2, CaptionTone.Progress),
            CreateCaption(3, CaptionTone.Fault), CreateCaption(4, CaptionTone.Progress),
            CreateCaption(5, CaptionTone.Progress)];

        Assert.Equal(captions[0], held.GetCaption(captions[..1], isPlaying: true));
        Assert.Equal(captions[0], held.GetCaption(captions, isPlaying: true));
        Assert.False(held.TryConsumePendingUpdate());

        _time.Advance(CaptionSelector.MinDisplayTime);
        Assert.True(held.TryConsumePendingUpdate());
        Assert.False(held.TryConsumePendingUpdate());
        Assert.Equal(captions[2], held.GetCaption(captions, isPlaying: true));

        _time.Advance(CaptionSelector.MinDisplayTime);
        // Of two equally important captions, the newer one wins.
        Assert.Equal(captions[4], held.GetCaption(captions, isPlaying: true));
        Assert.False(held.TryConsumePendingUpdate());
    }

    [Fact]
    public void When_paused_or_rewound_the_newest_caption_is_shown_immediately()
    {
        var held = new CaptionSelector(_time);
        Caption[] captions = [CreateCaption(1, CaptionTone.Fault), CreateCaption(2, CaptionTone.Progress)];
        held.GetCaption(captions[..1], isPlaying: true);

        Assert.Equal(captions[1], held.GetCaption(captions, isPlaying: false));
        Assert.Equal(captions[0], held.GetCaption(captions[..1], isPlaying: true));
        Assert.Null(held.GetCaption([], isPlaying: true));
    }

    [Fact]
    public void Captions_about_unselected_keys_are_shown_only_at_the_cursor()
    {
        var (mine, other) = (new OperationId(new("A"), 1), new OperationId(new("B"), 1));
        Caption[] captions = [CreateCaption(1, CaptionTone.Success) with { Operation = mine }, CreateCaption(2, CaptionTone.Success) with { Operation = other }];
        var key = Key.Of("cart:ann");
        var operations = ImmutableList.Create(CreateOperation(mine, key), CreateOperation(other, Key.Of("cart:bob")));

        Caption? GetCaptionAt(long cursor, Key? about, bool isFollowing = false) => new CaptionSelector(_time, isFollowing).GetCaption(
            new ViewerState(ClusterSnapshot.Before([]) with { EventNumber = cursor, Operations = operations }, Instant.Zero, 9, false, false, 1, captions, null), about);

        Assert.Equal(captions[0], GetCaptionAt(3, key));
        Assert.Equal(captions[1], GetCaptionAt(3, about: null));
        Assert.Equal(captions[1], GetCaptionAt(2, key));
        // A student who follows the teacher does not see the caption about Bob's key, even at the cursor.
        Assert.Equal(captions[0], GetCaptionAt(2, key, isFollowing: true));

        captions = [captions[0], CreateCaption(2, CaptionTone.Fault) with { IsBackground = true }, CreateCaption(3, CaptionTone.Fault)];
        Assert.Equal(captions[2], GetCaptionAt(4, key));
        captions = captions[..2];
        Assert.Equal(captions[0], GetCaptionAt(4, key)); // A lost gossip message is not relevant to the selected key.

        captions = [captions[0], CreateCaption(2, CaptionTone.Fault), CreateCaption(3, CaptionTone.Success) with { Operation = other }];
        // With no key selected, a student who follows the teacher sees no captions for unrelated requests.
        Assert.Equal(captions[1], GetCaptionAt(4, about: null, isFollowing: true));
        captions = [captions[0], CreateCaption(2, CaptionTone.Fault) with { Operation = mine }, CreateCaption(3, CaptionTone.Fault)];
        // When the class is paused, the response that Ann received takes priority.
        Assert.Equal(captions[0], GetCaptionAt(4, key, isFollowing: true));
    }

    [Fact]
    public void The_response_caption_stays_visible_until_the_next_action()
    {
        var (mine, other, key) = (new OperationId(new("A"), 1), new OperationId(new("B"), 1), Key.Of("cart:ann"));
        var operations = ImmutableList.Create(CreateOperation(mine, key), CreateOperation(other, key));
        var held = new CaptionSelector(_time);
        Caption[] captions = [CreateCaption(1, CaptionTone.Success) with { Operation = mine },
            CreateCaption(2, CaptionTone.Success) with { Operation = other },
            CreateCaption(3, CaptionTone.Fault) with { IsBackground = true }];

        Caption? GetNextCaption(OperationId? own)
        {
            _time.Advance(CaptionSelector.MinDisplayTime);
            return held.GetCaption(
                new ViewerState(
                    ClusterSnapshot.Before([]) with { EventNumber = 9, Operations = operations }, Instant.Zero, 9, true,
                    true, 1, captions, null),
                key, own);
        }

        Assert.Equal(captions[0], GetNextCaption(mine));
        Assert.Equal(captions[0], GetNextCaption(mine));
        var (response, fault) = (captions[0], CreateCaption(4, CaptionTone.Fault));
        captions = captions[1..];
        Assert.Equal(response, GetNextCaption(mine)); // The response stays even after it leaves the list of recent captions.
        captions = [.. captions, fault];
        Assert.Equal(fault, GetNextCaption(mine));
        captions = [captions[0], CreateCaption(5, CaptionTone.Fault)];
        Assert.Equal(captions[1], GetNextCaption(mine)); // The response is not shown again once it has been replaced.
    }

    private static OperationView CreateOperation(OperationId id, Key key) => new(
        id, OperationKind.Get, key, new ClientRequest.Get(id, key, RequestOptions.None), null, [], 0, 0, OperationState.Running, Instant.Zero, null, null);

    private static Caption CreateCaption(long number, CaptionTone tone) =>
        new(number, Instant.Zero, tone, $"event {number}", null);
}

// Tests that the key editor changes only what the user changed.
using DynamoKv.Client.Mergeable;
using DynamoKv.Web.UI.Cluster.Keys.Editing;
using DynamoKv.Web.UI.Shared.Values;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Tests.UI.Cluster.Keys;

public sealed class ValueDraftTests
{
    private const string Json = "application/json";
    private static readonly Instant Now = Instant.After(TimeSpan.FromSeconds(40));

    [Fact]
    public void An_unedited_value_keeps_its_bytes_and_attributes()
    {
        string[] texts = ["\r", "\n", "\uFEFF", "\0", "é", " ", "{\"a\":1.0}", new('x', EditableText.MaxBytes - 1)];
        byte[][] parts = [[], [0xFF], [0xC3], .. texts.Select(text => Encoding.UTF8.GetBytes(text))];
        string[] types = [Json, "text/plain; charset=iso-8859-1", "image/png", ""];
        foreach (var bytes in parts.SelectMany(first => parts.Select(second => first.Concat(second).ToArray())))
        {
            foreach (var type in types)
            {
                var saved = Save(new ValueDraft(CreateVersion(bytes, type)));

                Assert.Equal(Convert.ToHexString(bytes), Convert.ToHexString(saved.Value.Span));
                Assert.Equal((type, "kept"), (saved.ContentType, saved.Metadata));
                Assert.Equal(TimeSpan.FromSeconds(60), saved.TimeToLive);
            }
        }
    }

    [Theory]
    [InlineData("a\r\nb", "a\r\nb\r\nc", false)]
    [InlineData("\uFEFFa\nb", "\uFEFFa\nb\nc", false)]
    [InlineData("a\r\n\nb\r", "a\n\nb\n\nc", true)]
    public void An_edit_keeps_the_line_breaks_and_the_byte_order_mark(string stored, string expected, bool warns)
    {
        var draft = Open(stored, "text/csv");
        draft.Text += "\nc";

        Assert.Equal(Encoding.UTF8.GetBytes(expected), Save(draft).Value.ToArray());
        Assert.Equal(warns, draft.HasMixedLineBreaks);
    }

    [Fact]
    public void Indenting_json_changes_only_whitespace()
    {
        const string Stored = """{"\u0022":[12345678901234567890123,1.10,1E400],"a":[{"<é>":"\ud800\/"},{}]}""";
        var shown = Open(Stored, Json).Text;

        Assert.Equal(9, shown.Split('\n').Length);
        Assert.Equal(Stored, string.Concat(shown.Split(' ', '\n')));
    }

    [Fact]
    public void Escaped_text_is_shown_and_keeps_its_bytes_until_it_is_edited()
    {
        const string Stored = """["K\u00E4se \u6E2C \u002B \uD83D\uDE00","\\u00E4 \u005C \u202E \u000A"]""";
        var draft = Open(Stored, Json);

        Assert.Equal("""["Käse 測 + 😀", "\\u00E4 \u005C \u202E \u000A"]""", draft.Text);
        Assert.Equal(Encoding.UTF8.GetBytes(Stored), Save(draft).Value.ToArray());
    }

    [Theory]
    [InlineData("{\n\"a\":}", Json, "1", "line 2")]
    [InlineData("", Json, "1", "line 1")]
    [InlineData("{} {}", Json, "1", "line 1")]
    [InlineData("é", "text/plain; charset=iso-8859-1", "1", "charset=utf-8")]
    [InlineData("a", "", "1", "type is empty")]
    [InlineData("a", "tëxt", "1", "ASCII")]
    [InlineData("a", "text/plain", "0", "seconds")]
    [InlineData("a", "text/plain", "1.5", "seconds")]
    [InlineData("a", "text/plain", "9223372036854775807", "seconds")]
    public void Invalid_fields_are_explained(string text, string type, string seconds, string expected)
    {
        var draft = new ValueDraft(null)
        {
            Text = text,
            ContentType = type,
            Expiration = ExpirationChoice.AfterSeconds,
            Seconds = seconds,
        };

        Assert.False(draft.TryCreateContent(Now, out _, out var problem));
        Assert.Contains(expected, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_that_expires_during_the_edit_does_not_become_permanent()
    {
        Assert.False(Open("1", Json).TryCreateContent(Now + TimeSpan.FromSeconds(60), out _, out var problem));
        Assert.Equal(KeyText.AlreadyExpired, problem);
    }

    [Fact]
    public void The_expiration_can_be_changed_or_removed()
    {
        var draft = Open("1", Json);

        (draft.Expiration, draft.Seconds) = (ExpirationChoice.AfterSeconds, "5");
        Assert.Equal(TimeSpan.FromSeconds(5), Save(draft).TimeToLive);
        draft.Expiration = ExpirationChoice.Never;
        Assert.Null(Save(draft).TimeToLive);
    }

    [Theory]
    [InlineData("image/png", 3, WriteContent.TextContentType)]
    [InlineData("text/csv", EditableText.MaxBytes + 1, "text/csv")]
    public void A_binary_or_large_value_can_only_be_replaced(string type, int length, string expectedType)
    {
        var draft = Open(new string('x', length), type);
        Assert.NotNull(draft.ReadOnlyReason);

        draft.ReplaceWithText();

        Assert.Null(draft.ReadOnlyReason);
        Assert.Equal((0, expectedType), (Save(draft).Value.Length, Save(draft).ContentType));
    }

    [Theory]
    [InlineData(MergeableJson.CounterTag, true)]
    [InlineData(MergeableJson.SetTag, true)]
    [InlineData(MergeableJson.RegisterTag, true)]
    [InlineData("or-set", false)]
    [InlineData("cart/1", false)]
    public void The_mergeable_types_of_the_client_are_recognized(string tag, bool expected) => Assert.Equal(
        expected, JsonValueText.IsMergeable(CreateVersion(MergeableJson.Write(tag, _ => { }).ToArray(), Json)));

    [Theory]
    [InlineData("7B7D", "application/vnd.dynamokv.value+json", "{}")]
    [InlineData("7B7D", "Application/JSON; charset=utf-8", "{}")]
    [InlineData("7B7D", "image/png", "image/png, 2 bytes")]
    [InlineData("61C3", "text/plain", "text/plain, 2 bytes")]
    public void Only_valid_text_is_previewed(string hex, string type, string expected) =>
        Assert.Equal(expected, ClientResponseFormatter.FormatValue(CreateVersion(Convert.FromHexString(hex), type)));

    /// <summary>Creates a version with metadata that expires at 100 seconds.</summary>
    internal static Sibling CreateVersion(byte[] value, string type) =>
        new(new Dot(new(new NodeId("A"), 1), 1), VectorClock.Empty, value, type, default, isTombstone: false)
        {
            ExpiresAt = Instant.After(TimeSpan.FromSeconds(100)),
            Metadata = "kept",
        };

    private static ValueDraft Open(string text, string type) => new(CreateVersion(Encoding.UTF8.GetBytes(text), type));

    private static WriteContent Save(ValueDraft draft)
    {
        Assert.True(draft.TryCreateContent(Now, out var content, out var problem), problem);
        return content;
    }
}

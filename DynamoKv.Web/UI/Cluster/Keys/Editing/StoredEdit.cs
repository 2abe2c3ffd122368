using System.Text.Json.Nodes;
using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Values;

namespace DynamoKv.Web.UI.Cluster.Keys.Editing;

/// <summary>
/// Keeps an unsaved edit in the browser tab, so that it outlasts a reload. The browser stores the text as the user types,
/// even while the server is down. The server adds the other fields, the dots of the versions that the user saw, and
/// what the edit keeps of its version, which another client may replace meanwhile.
/// </summary>
internal sealed class StoredEdit(BrowserDrafts drafts, string run, Key key)
{
    public string TextKey { get; } = $"key:{run}:{Uri.EscapeDataString(key.Text)}";

    private string FieldsKey => TextKey + ":fields";

    public Task WriteFieldsAsync(UnsavedEdit edit) => drafts.WriteAsync(FieldsKey, new JsonObject
    {
        ["seen"] = new JsonArray([.. edit.Shown.Siblings.Select(version => (JsonNode)Identify(version))]),
        ["source"] = edit.Draft.Source is { } source ? Identify(source) : null,
        ["type"] = edit.Draft.ContentType,
        ["expiration"] = (int)edit.Draft.Expiration,
        ["seconds"] = edit.Draft.Seconds,
        ["expiresAt"] = edit.Draft.Attributes.ExpiresAt?.Microseconds,
        ["metadata"] = edit.Draft.Attributes.Metadata,
        ["byteOrderMark"] = edit.Draft.Original?.HasByteOrderMark,
        ["crLf"] = edit.Draft.Original?.UsesCrLf,
    }.ToJsonString());

    /// <summary>Stores text that the user did not type. Null means the text of the selected version.</summary>
    public Task WriteTextAsync(string? text) => text is null ? drafts.RemoveAsync(TextKey) : drafts.WriteAsync(TextKey, text);

    public Task RemoveAsync() => Task.WhenAll(drafts.RemoveAsync(TextKey), drafts.RemoveAsync(FieldsKey));

    /// <summary>Returns the edit, or null if there is none. It replaces only versions that the user had seen.</summary>
    public async Task<UnsavedEdit?> ReadAsync(SiblingSet current)
    {
        var (text, json) = (await drafts.ReadAsync(TextKey), await drafts.ReadAsync(FieldsKey));
        if (text is null && json is null)
        {
            return null;
        }

        var fields = json is null ? null : JsonNode.Parse(json);
        var seen = fields?["seen"]?.AsArray().GetValues<string>().ToHashSet() ?? [];
        var sourceId = (string?)fields?["source"];
        var source = fields is null
            ? ValueAttributes.FindLatest(current.Siblings)
            : current.Siblings.FirstOrDefault(version => !version.IsTombstone && Identify(version) == sourceId);
        if (text is null && source is null && sourceId is not null)
        {
            await RemoveAsync(); // The user typed no text, and the value to save no longer exists.
            return null;
        }

        var draft = source is null && fields is not null ? CreateWithoutSource(fields) : new ValueDraft(source);
        if (text is not null && draft.ReadOnlyReason is not null)
        {
            draft.ReplaceWithText();
        }

        draft.Text = text ?? draft.Text;
        if (fields is not null)
        {
            var expiration = (ExpirationChoice)(int)fields["expiration"]!;
            (draft.ContentType, draft.Seconds) = ((string)fields["type"]!, (string)fields["seconds"]!);
            draft.Expiration = expiration == ExpirationChoice.Keep ? draft.Expiration : expiration;
        }

        return new UnsavedEdit(SiblingSet.Of(current.Siblings.Where(version => seen.Contains(Identify(version)))), draft);
    }

    private static ValueDraft CreateWithoutSource(JsonNode fields) => new(
        new EditableText("")
        {
            HasByteOrderMark = (bool?)fields["byteOrderMark"] == true,
            UsesCrLf = (bool?)fields["crLf"] == true,
        },
        new ValueAttributes(
            (string)fields["type"]!,
            (long?)fields["expiresAt"] is { } microseconds ? new Instant(microseconds) : null,
            (string?)fields["metadata"] ?? ""));

    private static string Identify(Sibling version) =>
        TextTemplate.Format("{0}:{1}", version.Dot.Actor, version.Dot.Counter);
}

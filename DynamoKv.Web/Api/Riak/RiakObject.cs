using System.Buffers.Text;
using System.IO.Hashing;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Riak;

/// <summary>
/// A Riak object: its siblings and their causal context. If the bucket does not allow siblings, only the newest version
/// is included.
/// </summary>
internal sealed record RiakObject(IReadOnlyList<Sibling> Siblings, CausalContext Context)
{
    private const string Base62Digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private const int VtagLength = 22; // 22 base-62 digits can represent 128 bits.

    public static RiakObject FromVersions(SiblingSet versions, CausalContext context, BucketProperties bucket) =>
        new(bucket.KeepsSiblings || versions.Count < 2 ? versions.Siblings : [FindNewest(versions)], context);

    /// <summary>True if the object has no versions or only tombstones.</summary>
    public bool IsMissing
    {
        get
        {
            foreach (var content in Siblings)
            {
                if (!content.IsTombstone)
                {
                    return false;
                }
            }

            return true;
        }
    }

    /// <summary>True if the object has at least one tombstone and no live value.</summary>
    public bool IsDeleted => IsMissing && Siblings.Count > 0;

    /// <summary>The unquoted ETag: the version's tag (vtag), or a hash of the context if there are siblings.</summary>
    public string UnquotedETag => Siblings.Count == 1 ? GetVtag(Siblings[0]) : HashToTag(Context.Clock.ToString());

    public string ETag => $"\"{UnquotedETag}\"";

    public DateTimeOffset LastModified
    {
        get
        {
            var newest = Siblings[0].WrittenAt;
            foreach (var content in Siblings)
            {
                newest = content.WrittenAt > newest ? content.WrittenAt : newest;
            }

            return HttpDateConverter.FromInstant(newest);
        }
    }

    /// <summary>
    /// Encodes a context for the X-Riak-Vclock header. Standard base64 is required because clients decode and re-encode
    /// the header.
    /// </summary>
    public static string EncodeVclock(RiakRequestContext call, CausalContext context) => Convert.ToBase64String(
        Base64Url.DecodeFromChars(context.EncodeFor(call.Name.ObjectKey)));

    public static CausalContext ParseVclock(Key key, string text)
    {
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length)
            && CausalContext.TryDecodeFor(
                key, Base64Url.EncodeToString(bytes.AsSpan(0, length)), out var context, out _)
            ? context
            : throw RiakApiException.BadRequest(
                "The X-Riak-Vclock header is invalid or belongs to another object. Read the object again and send "
                + "the header from that response.");
    }

    /// <summary>Returns the vtag that identifies a sibling. The vtag is the same on every node.</summary>
    public static string GetVtag(Sibling content) => HashToTag(string.Create(CultureInfo.InvariantCulture, $"{content.Dot}@{content.WrittenAt.Microseconds}"));

    private static Sibling FindNewest(SiblingSet versions)
    {
        var newest = versions.Siblings[0];
        foreach (var version in versions.Siblings)
        {
            // If timestamps are equal, choose the last sibling, so that all nodes make the same choice.
            newest = version.WrittenAt >= newest.WrittenAt ? version : newest;
        }

        return newest;
    }

    private static string HashToTag(string text) => ToBase62(XxHash128.HashToUInt128(Encoding.UTF8.GetBytes(text)));

    public static string ToBase62(UInt128 number) => string.Create(VtagLength, number, static (letters, remaining) =>
    {
        for (var index = letters.Length - 1; index >= 0; index--)
        {
            (remaining, var digit) = UInt128.DivRem(remaining, (UInt128)Base62Digits.Length);
            letters[index] = Base62Digits[(int)digit];
        }
    });
}

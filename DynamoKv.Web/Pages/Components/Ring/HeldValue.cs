using DynamoKv.Web.Components.Panels;

namespace DynamoKv.Web.Components.Ring;

/// <summary>A version of the chosen key that a node holds: the slip that the node wears.</summary>
/// <param name="Dot">The write that made it.</param>
/// <param name="Text">The value, as long as it is; of very long ones the beginning.</param>
public sealed record HeldValue(Dot Dot, string Text)
{
    /// <summary>How many letters of a value stand on a slip.</summary>
    public const int MostLetters = 10;

    private const int LettersOfHint = 8;
    private const int LettersOfLine = 14; // of two

    /// <summary>Whether some node holds a version that supersedes it.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>Whether it says that the key is deleted.</summary>
    public bool IsDeleted { get; init; }

    /// <summary>Whether it is in the node's memory only: a crash loses it.</summary>
    public bool IsInMemory { get; init; }

    /// <summary>For whom it is kept, as a hint; null: it is the node's own.</summary>
    public NodeId? For { get; init; }

    /// <summary>How many of its first letters a slip leaves out, since its siblings begin with them too.</summary>
    public int Common { get; init; }

    private string Telling => Common == 0 ? Text : "…" + Text[Common..];

    /// <summary>What stands on the slip: "milk", "honey → C".</summary>
    public string Slip => For is { } target
        ? TextTemplate.Fill(RingText.SlipFor, Cut(Telling, LettersOfHint), CutFront(target.Value, LettersOfHint))
        : Cut(Telling, MostLetters);

    /// <summary>
    /// The same where there is room for two lines: "milk, tea," and "honey". One that fits into one stays there, and one that
    /// fits into two is whole.
    /// </summary>
    public ImmutableArray<string> SlipLines =>
        (this with { Common = 0 }).Lines is var whole && whole.Any(line => line.EndsWith('…')) ? Lines : whole;

    private ImmutableArray<string> Lines
    {
        get
        {
            var text = Telling;
            if (For is { } target && text.Length > LettersOfHint)
            {
                return [Cut(text, LettersOfLine), TextTemplate.Fill(RingText.SlipFor, "", CutFront(target.Value, LettersOfLine)).Trim()];
            }

            var end = For is null && Slip != text ? text.LastIndexOf(' ', Math.Min(LettersOfLine, text.Length - 1)) : -1;
            return end <= 0 ? [Slip] : [text[..end], Cut(text[(end + 1)..], LettersOfLine)];
        }
    }

    /// <summary>The whole of it in words: "milk (old)", "honey → C".</summary>
    public string Words
    {
        get
        {
            var text = For is { } target ? TextTemplate.Fill(RingText.SlipFor, Text, target) : Text;
            text = IsOutdated ? TextTemplate.Fill(RingText.SlipOld, text) : text;
            return IsInMemory ? TextTemplate.Fill(RingText.SlipInMemory, text) : text;
        }
    }

    /// <summary>What a version says.</summary>
    public static HeldValue Of(Sibling version, Instant now)
    {
        ArgumentNullException.ThrowIfNull(version);
        var isDeleted = version.IsDeletedAt(now);
        return new HeldValue(version.Dot, isDeleted ? RingText.SlipDeleted : AnswerText.Value(version)) { IsDeleted = isDeleted };
    }

    /// <summary>The beginning of a text: at most so many letters, the last of them "…" when some are left out.</summary>
    public static string Cut(string text, int letters)
    {
        ArgumentNullException.ThrowIfNull(text);
        var signs = StringInfo.GetTextElementEnumerator(text);
        var (count, end) = (0, 0); // the end of what fits beside the "…"
        while (signs.MoveNext())
        {
            count++;
            end = count == letters ? signs.ElementIndex : end;
            if (count > letters)
            {
                return text[..end] + "…";
            }
        }

        return text;
    }

    // Names of a cluster differ at their ends: node-1, node-2.
    private static string CutFront(string name, int letters) =>
        name.Length <= letters ? name : "…" + name[^(letters - 1)..];
}

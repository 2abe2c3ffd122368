namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Two drafts, neither of which extends the other. A browser stores one, so the student must choose.</summary>
/// <param name="Id">Distinguishes conflicts that have the same title and drafts.</param>
/// <param name="Title">The challenge, lesson or task.</param>
/// <param name="Own">This browser's draft in words, from the first move that differs.</param>
/// <param name="Incoming">The link's draft, in the same form.</param>
internal sealed record DraftConflict(string Id, string Title, string Own, string Incoming);

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>
/// A labeled frame around concurrent versions that wrap onto several rows. Without the frame, the lower rows would look
/// like descendants of the upper rows.
/// </summary>
/// <param name="Members">The framed versions, from top to bottom.</param>
public sealed record SiblingFrame(ImmutableArray<PlacedVersion> Members)
{
    public const double LabelHeight = 30;

    public double Y => Members[0].Y - LabelHeight;

    public double Height => Members.Max(member => member.Bottom) + VersionLayout.Margin - Y;

    public string Label => TextTemplate.Format(
        Members.All(member => member.Version.IsCurrent) ? VersionsText.FrameSiblings : VersionsText.FrameConcurrent,
        Members.Length);
}

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Maps a caption's tone, such as a request or a fault, to an icon and a CSS class.</summary>
public static class CaptionToneStyle
{
    public static string GetIcon(CaptionTone tone) => tone switch
    {
        CaptionTone.Request => "→",
        CaptionTone.Success => "✓",
        CaptionTone.Trouble => "!",
        CaptionTone.Fault => "✕",
        CaptionTone.Mended => "+",
        _ => "·",
    };

    public static string GetCssClass(CaptionTone tone) => tone switch
    {
        CaptionTone.Request => "tone-request",
        CaptionTone.Success => "tone-success",
        CaptionTone.Trouble => "tone-trouble",
        CaptionTone.Fault => "tone-fault",
        CaptionTone.Mended => "tone-mended",
        _ => "tone-progress",
    };
}

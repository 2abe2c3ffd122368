using MudBlazor;

namespace DynamoKv.Web.UI.Shared;

/// <summary>The light and dark UI themes. Node colors are defined in app.css because they encode data.</summary>
public static class Theme
{
    private static readonly string[] Fonts = ["Inter", "system-ui", "sans-serif"];

    public static MudTheme Current { get; } = new()
    {
        PaletteLight = new PaletteLight
        {
            Primary = "#14181F",
            PrimaryContrastText = "#FFFFFF",
            Secondary = "#4B5563",
            AppbarBackground = "#FFFFFF",
            AppbarText = "#14181F",
            Background = "#EEF1F5",
            Surface = "#FFFFFF",
            TextPrimary = "#14181F",
            TextSecondary = "#4B5563",
            ActionDefault = "#4B5563",
            Info = "#14181F", // MudBlazor's default notice colors have too little contrast.
            Success = "#1B6B3A",
            Warning = "#8A5300",
            Error = "#B3261E",
            LinesDefault = "#D5D9E0",
            TableLines = "#D5D9E0",
            Divider = "#D5D9E0",
            LinesInputs = "#7A8391",
            ActionDisabled = "#6B7482",
        },
        PaletteDark = new PaletteDark
        {
            Primary = "#F2F4F7",
            PrimaryContrastText = "#11161D",
            Secondary = "#A9B3C1",
            AppbarBackground = "#11161D",
            AppbarText = "#F2F4F7",
            Background = "#080B0F",
            Surface = "#11161D",
            TextPrimary = "#F2F4F7",
            TextSecondary = "#A9B3C1",
            ActionDefault = "#A9B3C1",
            Info = "#F2F4F7",
            InfoContrastText = "#11161D",
            Success = "#7FD6A0",
            SuccessContrastText = "#11161D",
            Warning = "#F5B86B",
            WarningContrastText = "#11161D",
            Error = "#FF8A80",
            ErrorContrastText = "#11161D",
            LinesDefault = "#2B3440",
            TableLines = "#2B3440",
            Divider = "#2B3440",
            LinesInputs = "#7C8798",
            ActionDisabled = "#8A94A3",
        },
        // A dense app bar uses three quarters of the configured height.
        LayoutProperties = new LayoutProperties { DefaultBorderRadius = "6px", AppbarHeight = "64px" },
        Typography = new Typography
        {
            Default = new DefaultTypography { FontFamily = Fonts, LetterSpacing = "0" },
            Body1 = new Body1Typography { FontSize = ".875rem", LetterSpacing = "0" },
            Body2 = new Body2Typography { LetterSpacing = "0" },
            Subtitle1 = new Subtitle1Typography { FontSize = ".875rem", LetterSpacing = "0" },
            Subtitle2 = new Subtitle2Typography { LetterSpacing = "0" },
            Button = new ButtonTypography
            {
                FontSize = ".8125rem",
                FontWeight = "500",
                LetterSpacing = "0",
                TextTransform = "none",
            },
        },
    };
}

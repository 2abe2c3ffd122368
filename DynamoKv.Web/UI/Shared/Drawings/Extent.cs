namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>A width and a height in the units of a picture. One unit is at least one pixel on the screen.</summary>
public readonly record struct Extent(double Width, double Height)
{
    public string ViewBox => string.Create(CultureInfo.InvariantCulture, $"0 0 {Width:0.#} {Height:0.#}");
}

using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.Web;

namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>Renders a <see cref="Drawings.Drawing"/> inside an SVG element, once per drawing.</summary>
public sealed class DrawingView : ComponentBase
{
    private Drawing? _rendered;

    [Parameter, EditorRequired]
    public Drawing Drawing { get; set; } = null!;

    [Parameter]
    public EventCallback<PictureTarget> Selected { get; set; }

    /// <summary>Raised when the pointer or the focus enters a selectable part.</summary>
    [Parameter]
    public EventCallback<PictureTarget> Pointed { get; set; }

    protected override bool ShouldRender() => Drawing != _rendered;

    protected override void BuildRenderTree(RenderTreeBuilder builder) => Render(builder, _rendered = Drawing);

    private void Render(RenderTreeBuilder builder, Drawing shape)
    {
        builder.OpenElement(0, shape.Element);
        builder.SetKey(shape.Target); // Keeps the focus on a part while other parts come and go.
        foreach (var (name, value) in shape.Attributes)
        {
            builder.AddAttribute(1, name, value);
        }

        if (shape.Target is { } target)
        {
            builder.AddAttribute(2, "onclick", EventCallback.Factory.Create(this, () => Selected.InvokeAsync(target)));
            builder.AddAttribute(3, "onkeydown", EventCallback.Factory.Create<KeyboardEventArgs>(
                this, pressed => pressed.Key is "Enter" or " "
                    ? Selected.InvokeAsync(target with { IsFromKeyboard = true })
                    : Task.CompletedTask));
            if (Pointed.HasDelegate)
            {
                var point = EventCallback.Factory.Create(this, () => Pointed.InvokeAsync(target));
                builder.AddAttribute(4, "onpointerenter", point);
                builder.AddAttribute(5, "onfocus", point);
            }
        }

        if (shape.Content is { } text)
        {
            builder.AddContent(6, text);
        }

        foreach (var child in shape.Children)
        {
            Render(builder, child);
        }

        builder.CloseElement();
    }
}
